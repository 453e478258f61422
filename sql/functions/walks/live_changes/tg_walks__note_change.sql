create or replace function live.tg_walks__note_change() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    insert into core.live_changes (id_suffix) values (right(coalesce(old.journey_id, new.journey_id)::text, 8))
    on conflict do nothing;
    if new.journey_id <> old.journey_id then
        insert into core.live_changes (id_suffix) values (right(new.journey_id::text, 8)) on conflict do nothing;
    end if;
    return null;
end
$$;

comment on function live.tg_walks__note_change() is
'Notes for the live gateways that a walk has a new state, or that access to it may have changed.';
alter function live.tg_walks__note_change() owner to saferoute_live;

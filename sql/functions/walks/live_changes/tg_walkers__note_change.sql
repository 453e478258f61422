create or replace function live.tg_walkers__note_change() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    insert into core.live_changes (id_suffix) values (right(coalesce(new.user_id, old.user_id)::text, 8))
    on conflict do nothing;
    return null;
end
$$;

comment on function live.tg_walkers__note_change() is
'Notes for the live gateways that something has changed which a walker''s own devices show.';
alter function live.tg_walkers__note_change() owner to saferoute_live;

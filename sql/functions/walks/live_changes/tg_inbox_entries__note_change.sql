create or replace function live.tg_inbox_entries__note_change() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    insert into core.live_changes (id_suffix)
    select right(n.user_id::text, 8) from new_rows as n
    on conflict do nothing;
    return null;
end
$$;

comment on function live.tg_inbox_entries__note_change() is
'Notes for the live gateways which inboxes have new entries.';
alter function live.tg_inbox_entries__note_change() owner to saferoute_live;

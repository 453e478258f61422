create or replace function core.erase_manual_rows(p_user_id uuid, p_limit bigint)
returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_names constant text [] := array(select core.user_addresses(p_user_id)) || p_user_id::text;
begin
    leaf := 'core.manual_rows'::regclass;
    delete from core.manual_rows as m
    where m.ctid = any(array(
        select o.ctid from core.manual_rows as o where o.user_id = p_user_id
        union
        select o.ctid from core.manual_rows as o, jsonb_each(o.fields) as f
        where o.table_name in ('alert_deliveries', 'alert_recipients', 'inbox_entries', 'outbound_messages')
            and o.fields ?| '{address,recipient_id,contact_user_id,walker_id}' and f.value ?| v_names
        union
        select o.ctid from core.inbox_entries as e
        inner join core.manual_rows as o on o.table_name = 'inbox_entries'
            and o.row_key = jsonb_build_object('user_id', e.user_id, 'sequence', e.sequence)
        where e.walker_id = p_user_id
        limit p_limit
    ));
    get diagnostics removed = row_count;
    return next;
end
$$;

comment on function core.erase_manual_rows(uuid, bigint) is
'Deletes up to p_limit notes on a user''s rows, and on other people''s messages to or about the user. It finds those '
'through the account and the inboxes, so it must run before they are erased.';

create or replace function core.erase_alarms(p_user_id uuid) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_limit constant bigint := 1000000;
    v_erasure_id constant uuid := core.begin_erasure(p_user_id);
    v_entry core.user_data;
    v_removed bigint;
begin
    perform core.lock_walker(p_user_id);
    for v_entry in
        select d.*
        from core.user_data as d
        inner join core.user_data as first on first.relation = 'core.outbound_messages'::regclass
        inner join core.user_data as last on last.relation = 'core.alerts'::regclass
        where d.erase_order between first.erase_order and last.erase_order
        order by d.erase_order
    loop
        execute case
            when v_entry.erase_with is null then 'select core.erase_rows($3, $4, $1, $2)'
            else format('select coalesce(sum(e.removed), 0) from core.%I($1, $2) as e', v_entry.erase_with)
        end into v_removed using p_user_id, v_limit, v_entry.relation, v_entry.user_column;
        perform core.note_removed(v_erasure_id, v_entry.relation, v_removed);
    end loop;
end
$$;

comment on function core.erase_alarms(uuid) is
'Deletes an erased user''s messages, contacts, reports and alerts ahead of her positions, so that nobody is told of '
'them after a restore.';

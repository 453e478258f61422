create or replace function core.erase_step(p_erasure_id uuid, p_user_id uuid, p_limit bigint)
returns table (relation regclass, leaf regclass, removed bigint)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_entry core.user_data;
    v_left bigint := p_limit;
begin
    for v_entry in
        select d.* from core.user_data as d
        -- A DBA may have dropped a table of their own since they registered it.
        where d.erase_order >= 0 or core.qualified_name(d.relation) is not null
        order by d.erase_order
    loop
        for leaf, removed in
            execute case
                when v_entry.erase_with is null then 'select $3, core.erase_rows($3, $4, $1, $2)'
                else format('select e.leaf, e.removed from core.%I($1, $2) as e', v_entry.erase_with)
            end using p_user_id, v_left, v_entry.relation, v_entry.user_column
        loop
            continue when removed = 0;
            relation := v_entry.relation;
            return next;
            perform core.note_removed(p_erasure_id, relation, removed);
            v_left := v_left - removed;
        end loop;
        exit when v_left <= 0;
    end loop;
end
$$;

comment on function core.erase_step(uuid, uuid, bigint) is
'Deletes up to p_limit of a user''s rows, table by table in the order of core.user_data, and counts them in the receipt. Returns the number deleted from each table.';

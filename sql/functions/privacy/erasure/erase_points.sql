create or replace function core.erase_points(p_user_id uuid, p_limit bigint)
returns table (leaf regclass, removed bigint)
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_place record;
    v_left bigint := p_limit;
begin
    if not exists (select from core.journeys as j where j.user_id = p_user_id) then
        return;
    end if;
    -- Within a leaf, the primary key finds the rows by journey_id.
    for v_place in select w.leaf, w.journeys from core.walked_leaves(p_user_id) as w order by w.lower_bound, w.leaf loop
        execute format(
            'delete from only %1$s where ctid = any(array('
            'select ctid from only %1$s where journey_id = any($1) and user_id = $2 limit $3))',
            v_place.leaf
        ) using v_place.journeys, p_user_id, v_left;
        get diagnostics removed = row_count;
        continue when removed = 0;
        leaf := v_place.leaf;
        return next;
        v_left := v_left - removed;
        exit when v_left <= 0;
    end loop;
end
$$;

comment on function core.erase_points(uuid, bigint) is
'Deletes up to p_limit positions of a user''s journeys, oldest days first, and returns the number deleted from each leaf partition. It locks only those partitions, in the same mode as an insert, and not the parent table.';

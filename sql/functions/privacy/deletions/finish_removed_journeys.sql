create or replace function core.finish_removed_journeys(p_journey_ids uuid[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_leaf regclass;
begin
    perform ops.erase_removed_journey(i.journey_id) from unnest(p_journey_ids) as i (journey_id);
    -- Delete from each leaf directly, because a delete on core.journey_points would miss daily partitions that are
    -- detached or were restored as separate tables.
    for v_leaf in
        select t.leaf
        from core.user_tables((
            select coalesce(range_agg(r.walked), '{}') from core.removed_journeys as r where r.journey_id = any(p_journey_ids)
        )) as t
        where t.relation = 'core.journey_points'::regclass
    loop
        execute format('delete from only %s where journey_id = any($1)', v_leaf) using p_journey_ids;
    end loop;
    update core.removed_journeys as r set erased_at = clock_timestamp() where r.journey_id = any(p_journey_ids);
end
$$;

comment on function core.finish_removed_journeys(uuid[]) is
'Finishes the erasure of removed walks after their archives have been rewritten, by deleting their remaining rows from every table.';

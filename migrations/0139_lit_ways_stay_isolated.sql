-- migration: data slow
-- Light no longer ends a way's isolation, and alleys and unlit paths cost more. Rate the stored maps again.
-- Imports and refreshes of the risk wait until this commits. Walks are found meanwhile.

select
    pg_advisory_xact_lock(hashtext('saferoute import')),
    pg_advisory_xact_lock(hashtext('core.refresh_risk'));

do $$
declare
    v_city_id integer;
begin
    for v_city_id in select distinct e.city_id from core.road_edges as e loop
        perform core.stage_stored_map(v_city_id);
        delete from edge_batch where is_lit is not true;
        analyze edge_batch;
        -- Ratings only rise, so the stored ones need no reset.
        perform core.mark_isolation(v_city_id);
        delete from edge_batch where isolation = 0 and lamp_hours is null;
        -- The other ways keep their isolation, and get only new penalties.
        insert into edge_batch
        select e.* from core.road_edges as e
        where e.city_id = v_city_id and e.is_lit is not true and e.isolation_reason in ('service road', 'unlit');
        perform core.store_lighting(v_city_id);
    end loop;
end
$$;

-- The route engine and the tiles notice the change by this time. It comes last, because close_way waits for this lock.
update core.cities set layers_changed_at = clock_timestamp();

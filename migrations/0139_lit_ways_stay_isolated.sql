-- migration: data slow
-- Light no longer ends a way's isolation, and an unlit path costs more. Rate these ways of the stored maps again.
-- Imports and refreshes of the risk wait until this commits. Walks are found meanwhile.

select
    pg_advisory_xact_lock(hashtext('saferoute import')),
    pg_advisory_xact_lock(hashtext('core.refresh_risk'));

do $$
declare
    v_city_id integer;
begin
    for v_city_id in select distinct e.city_id from core.road_edges as e where e.is_lit is not null loop
        perform core.stage_stored_map(v_city_id);
        delete from edge_batch where is_lit is null;
        analyze edge_batch;
        -- Ratings only rise, so the stored ones need no reset.
        perform core.mark_isolation(v_city_id);
        delete from edge_batch where isolation = 0 and lamp_hours is null;
        perform core.store_lighting(v_city_id);
    end loop;
end
$$;

-- The route engine and the tiles notice the change by this time. It comes last, because close_way waits for this lock.
update core.cities as c
set layers_changed_at = clock_timestamp()
where exists (
    select from core.road_edges as e
    where e.city_id = c.city_id and e.is_lit is not null
);

create or replace function core.stage_stored_map(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    perform 'PRAGMA:TABLE: edge_batch (like core.road_edges)';
    perform core.stage_map();
    insert into new_edges select * from core.road_edges as e where e.city_id = p_city_id;
    perform core.survey_map(p_city_id);
    insert into edge_batch select * from new_edges;
    analyze edge_batch;
end
$$;

comment on function core.stage_stored_map(integer) is
'Put the stored edges of a city into edge_batch (see core.stage_map), so that a migration can rate them without the map''s file.';

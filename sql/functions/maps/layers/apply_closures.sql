create or replace function core.apply_closures(p_city_id integer, p_layer_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_time_zone constant text := (select c.time_zone from core.cities as c where c.city_id = p_city_id);
    v_layer_ids constant integer[] := array(
        select l.layer_id from core.local_layers as l
        where l.city_id = p_city_id and l.kind = 'closures' and l.layer_id = coalesce(p_layer_id, l.layer_id));
begin
    delete from core.road_closures as c
    where c.city_id = p_city_id and c.feature_id is not null and not exists (
        select from core.local_features as f where f.feature_id = c.feature_id and f.layer_id <> all(v_layer_ids));

    insert into core.road_closures (city_id, edge_id, month, closed, feature_id)
    select p_city_id, w.edge_id, m.month, m.closed, f.feature_id
    from core.local_features as f
    cross join lateral (
        select distinct core.ways_closed_by(p_city_id, part.geom, f.level) from st_dump(f.geom) as part
    ) as w (edge_id)
    cross join lateral core.closed_months(f.starts_at, f.ends_at, v_time_zone) as m
    where f.layer_id = any(v_layer_ids);

    update core.local_features as f set is_matched = not f.is_matched
    where f.layer_id = any(v_layer_ids)
        and f.is_matched <> exists (select from core.road_closures as c where c.feature_id = f.feature_id);
end
$$;

comment on function core.apply_closures(integer, integer) is
'Write the rows of core.road_closures for one layer, or for all of a city if p_layer_id is null, and delete those of '
'removed closures. It is a step of core.apply_layers.';

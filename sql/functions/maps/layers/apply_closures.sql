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
    -- Each match needs up to twelve rows. A new map is never refused for its layers.
    v_most_matches constant integer := case when p_layer_id is not null then 200000 end;
    v_matches bigint;
begin
    delete from core.road_closures as c
    where c.city_id = p_city_id and c.feature_id is not null and not exists (
        select from core.local_features as f where f.feature_id = c.feature_id and f.layer_id <> all(v_layer_ids));

    with matches as materialized (
        select f.feature_id, w.edge_id
        from core.local_features as f
        cross join lateral (
            select distinct core.ways_closed_by(p_city_id, part.geom, f.level) from st_dump(f.geom) as part
        ) as w (edge_id)
        where f.layer_id = any(v_layer_ids)
        limit v_most_matches + 1 -- noqa: AM09
    ),

    stored as (
        insert into core.road_closures (city_id, edge_id, month, closed, feature_id)
        select p_city_id, unnest(w.edge_ids), m.month, m.closed, f.feature_id
        from (select feature_id, array_agg(edge_id) as edge_ids from matches group by feature_id) as w
        inner join core.local_features as f on f.feature_id = w.feature_id
        cross join lateral core.closed_months(f, v_time_zone) as m
        where (select count(*) > v_most_matches from matches) is not true
    )

    select count(*) into v_matches from matches;
    if v_matches > v_most_matches then
        raise invalid_parameter_value using message =
            'The closures close more than 200,000 edges, if each counts its own. Leave out those that are over';
    end if;

    update core.local_features as f set is_matched = not f.is_matched
    where f.layer_id = any(v_layer_ids)
        and f.is_matched <> exists (select from core.road_closures as c where c.feature_id = f.feature_id);
end
$$;

comment on function core.apply_closures(integer, integer) is
'Write the rows of core.road_closures for one layer, or for all of a city if p_layer_id is null, and delete those of '
'removed closures. It is a step of core.apply_layers.';

create or replace function core.describe_closure(p_feature_id bigint) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    json_build_object(
        'closure_id', f.feature_id, 'city', c.name, 'name', f.name, 'starts_at', f.starts_at, 'ends_at', f.ends_at,
        'ways', array(
            select
                json_build_object(
                    'name', coalesce(e.name, e.sidewalk_of), 'highway', e.highway, 'level', e.level,
                    'length_m', round(e.length_m)
                )
            from core.road_edges as e
            where e.edge_id in (
                select r.edge_id from core.road_closures as r
                where r.feature_id = f.feature_id
            )
            order by e.edge_id
        )
    )
from core.local_features as f
inner join core.local_layers as l on f.layer_id = l.layer_id
inner join core.cities as c on l.city_id = c.city_id
where f.feature_id = p_feature_id
$$;

comment on function core.describe_closure(bigint) is
'Returns a closure of core.local_features with the ways that it closes, so that an operator can see a wrong match.';

create or replace view ops.layers as
select
    c.name as city,
    l.name as layer,
    l.kind,
    f.features,
    f.unmatched,
    case l.kind
        when 'closures'
            then (
                select count(distinct r.edge_id)
                from core.local_features as o
                inner join core.road_closures as r on o.feature_id = r.feature_id
                where o.layer_id = l.layer_id
            )
        when 'lamps' then (
            select count(*) from core.lamp_lit_edges as e
            where e.city_id = l.city_id
        )
    end as ways,
    l.changed_at
from core.local_layers as l
inner join core.cities as c on l.city_id = c.city_id
cross join lateral (
    select
        count(*) as features,
        count(*) filter (where not o.is_matched) as unmatched
    from core.local_features as o
    where o.layer_id = l.layer_id
) as f;
comment on view ops.layers is 'The layers of closures, lamps and help points.';
comment on column ops.layers.unmatched is 'The number of features that have no effect, because the map has no way '
'there.';
comment on column ops.layers.ways is 'The number of edges that the layer closes at some time. For lamps, it is the '
'number that all the city''s layers light and the map does not.';
grant select on ops.layers to operator;

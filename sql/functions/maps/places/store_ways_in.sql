create or replace function core.store_ways_in(p_city_id integer, p_bounds geometry) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
set enable_bitmapscan = 'off'
as $$
declare
    -- About a metre, in degrees. An entrance is not always a node of the outline.
    v_touch constant float8 := 0.00001;
    -- These are entered through the door of one of their buildings, and the others through a gate in their outline.
    v_institutions constant text[] := '{hospital,clinic,police,fire_station,school,college,university,kindergarten,station,social_facility,hotel,mall}';
    v_grounds constant text[] := '{park,garden,cemetery,zoo,theme_park,stadium,sports_centre,marketplace,museum,attraction,camp_site}';
begin
    perform 'PRAGMA:TABLE: map_objects (like core.map_object)';
    perform 'PRAGMA:TABLE: new_doors (rank integer, is_of_station boolean, geom geometry, is_in_alley boolean)';
    perform 'PRAGMA:TABLE: new_points (street text, number text, is_station boolean, geom geometry)';
    create temporary table new_doors on commit drop as
    select
        array_position('{main,station,other,private}', replace(o.drawn_as, 'doubtful', 'main')) as rank, o.drawn_as = 'station' as is_of_station,
        g.geom,
        o.drawn_as in ('doubtful', 'other', 'private') and (
            select core.is_back_way(r.highway, r.is_lit) and not st_dwithin(r.geom, g.geom, v_touch / 10)
            from core.road_edges as r
            where r.geom && core.expand_metres(g.geom, 10) and r.city_id + 0 = p_city_id
            order by st_distance(r.geom, g.geom)
            limit 1
        ) is true as is_in_alley
    from map_objects as o cross join lateral st_setsrid(o.geom, 4326) as g (geom)
    where o.layer = 'entrances' and o.drawn_as <> 'hall';
    create index on new_doors using gist (geom);
    -- A station is mapped on its tracks, outside its hall.
    insert into new_doors (rank, is_of_station, geom)
    select d.rank, true, d.geom
    from map_objects as o inner join new_doors as d on st_dwithin(d.geom, core.object_shape(o.geom, o.is_area), v_touch)
    where o.layer = 'entrances' and o.drawn_as = 'hall' and not d.is_of_station;

    create temporary table new_points on commit drop as
    select left(o.street, 200) as street, o.house_number as number, o.kind in ('station', 'halt') as is_station, st_setsrid(o.geom, 4326) as geom
    from map_objects as o
    where st_dimension(o.geom) = 0 and (o.street is not null or o.kind in ('station', 'halt'));
    create index on new_points using gist (geom);

    with
    spellings as materialized (
        select * from core.street_spellings(p_city_id, array(select distinct o.street from map_objects as o where o.street is not null))
    ),

    shapes as (
        select o.kind, left(o.street, 200) as street, o.house_number, s.shape, o.drawn_as is distinct from 'cover' as is_on_ground,
            o.layer is not distinct from 'buildings' and st_dimension(s.shape) = 2 as is_building
        from map_objects as o
        cross join lateral (select core.object_shape(o.geom, o.is_area) offset 0) as s (shape)
        where st_setsrid(o.geom, 4326) && p_bounds
            and (o.layer = 'buildings' or o.street is not null or o.kind = any(v_institutions || v_grounds || '{halt}'))
    ),

    entered as (
        select
            s.is_building, s.is_building and s.is_on_ground as has_outline, s.shape, d.doors, d.main_doors, d.are_back_doors, coalesce(s.street, a.street, (
                -- An address is often drawn just before its house.
                select p.street from new_points as p
                where s.is_building and d.doors is null and p.street is not null and st_dwithin(p.geom, s.shape, 3 * v_touch)
                order by st_distance(p.geom, s.shape)
                limit 1
            )) as street,
            a.is_shared is true as is_shared, s.kind is not null or s.house_number is not null as is_searched
        from shapes as s
        cross join lateral (
            select st_collect(e.geom), coalesce(
                st_collect(e.geom) filter (where e.rank <= 2 and e.is_in_alley is not true),
                st_collect(e.geom) filter (where e.rank < 4), st_collect(e.geom)),
                bool_and((e.is_in_alley or e.rank = 4 and s.kind = any(v_institutions)) is true)
            from (
                select n.* from new_doors as n
                where (s.is_building or s.kind = any(v_institutions || v_grounds)) and st_dwithin(n.geom, s.shape, v_touch)
                    and not n.is_of_station
                    and (n.rank = 1 and (s.is_building or s.kind = any(v_institutions)) or st_dwithin(n.geom, st_boundary(s.shape), v_touch))
                union all
                select n.* from new_doors as n
                where s.kind in ('station', 'halt') and n.is_of_station and n.geom && core.expand_metres(s.shape, 200)
                    and not exists (
                        select from new_points as p
                        where p.is_station and p.geom && core.expand_metres(n.geom, 200)
                            and st_distance(p.geom::geography, n.geom::geography) < st_distance(s.shape::geography, n.geom::geography) - 20)
            ) as e
        ) as d (doors, main_doors, are_back_doors)
        cross join lateral (
            select min(p.street), least(min(p.street || p.number), s.street || s.house_number)
                <> greatest(max(p.street || p.number), s.street || s.house_number)
            from new_points as p
            where s.is_building and st_dwithin(p.geom, s.shape, v_touch / 10)
        ) as a (street, is_shared)
        offset 0
    )

    insert into core.ways_in (city_id, is_shared, street, main_doors, doors, geom)
    select p_city_id, e.is_shared and g.is_outline, coalesce(s.street, e.street),
        case when not f.lacks_front_door then e.main_doors end, case when not (f.lacks_front_door and e.is_shared) then e.doors end, g.geom
    from entered as e
    left join spellings as s on s.written = e.street
    -- A house on its street has a front door, even if the map has only the back door or that for staff.
    cross join lateral (
        select e.are_back_doors is true and exists (
            select from core.road_edges as r
            where r.geom && core.expand_metres(e.shape, 30) and coalesce(s.street, e.street) in (r.name, r.sidewalk_of)
                and st_dwithin(r.geom::geography, e.shape::geography, 30))
        offset 0
    ) as f (lacks_front_door)
    cross join lateral (
        select true, e.shape where e.has_outline
        union all
        -- The outline is enough for a plain house, which halves the rows of most maps.
        select false, st_pointonsurface(e.shape)
        where not e.is_building or e.is_searched and (e.is_shared or e.doors is not null or not e.has_outline)
    ) as g (is_outline, geom)
    where e.street is not null or e.doors is not null;
    drop table new_doors, new_points;
end
$$;

comment on function core.store_ways_in(integer, geometry) is
'Stores the entrances and streets of the buildings, addresses and places of map_objects within p_bounds (EPSG:4326). A station gets the station entrances within 200 m to which no other station is clearly nearer.';

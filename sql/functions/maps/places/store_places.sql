create or replace function core.store_places(p_city_id integer) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
set work_mem = '32MB'
as $$
declare
    v_bounds constant geometry := (select core.expand_metres(c.walkable_bounds, 1000) from core.cities as c where c.city_id = p_city_id);
    v_numbering constant text := (select core.house_numbering(c.country) from core.cities as c where c.city_id = p_city_id);
begin
    perform 'PRAGMA:TABLE: map_objects (like core.map_object)';
    insert into core.other_street_names (city_id, name, other_name)
    select distinct p_city_id, o.name, unnest(o.other_names) from map_objects as o where o.geom is null;

    with
    shapes as materialized (
        select
            o.layer, o.drawn_as, o.kind, left(o.name, 200) as name, o.other_names, left(o.street, 200) as street, o.house_number,
            o.help_kind, o.opening_hours, o.open_minutes, o.unknown_minutes, o.first_week, o.week_schedules,
            o.postcode, core.object_shape(o.geom, o.is_area) as shape
        from map_objects as o
        where st_setsrid(o.geom, 4326) && v_bounds and coalesce(o.layer, '') not in ('boundaries', 'entrances', 'barriers', 'wheelchair')
    ),

    located as materialized (
        select s.*, case when st_dimension(s.shape) = 0 then s.shape else st_pointonsurface(s.shape) end as geom
        from shapes as s
        where s.kind is not null or s.house_number is not null or s.postcode is not null
    ),

    new_places as (
        insert into core.places (
            city_id, kind, name, other_names, street, house_number, geom, help_kind, opening_hours,
            open_minutes, unknown_minutes, first_week, week_schedules)
        select
            p_city_id, l.kind, l.name, coalesce(l.other_names, '{}'), l.street, left(l.house_number, 20), l.geom,
            l.help_kind, l.opening_hours, l.open_minutes::int4multirange[], l.unknown_minutes::int4multirange[],
            l.first_week, l.week_schedules
        from located as l
        where l.kind is not null and l.geom && v_bounds
    ),

    new_postcodes as (
        insert into core.postcodes (city_id, code, name, geom, bounds)
        select
            p_city_id, core.plain_postcode(c.name), min(upper(c.name) collate "C"),
            st_point(percentile_disc(0.5) within group (order by st_x(l.geom)), percentile_disc(0.5) within group (order by st_y(l.geom)), 4326),
            st_setsrid(st_extent(l.geom), 4326)
        from located as l
        cross join lateral (select left(btrim(v), 12) from string_to_table(l.postcode, ';') as v) as w (whole)
        cross join lateral (values (w.whole), (case when w.whole ~ '^[A-Z].* |^[0-9]{4} [A-Z]{2}$' then split_part(w.whole, ' ', 1) end)) as c (name)
        where l.postcode is not null and l.geom && v_bounds and c.name ~ '[0-9]'
        group by 2
    ),

    new_addresses as (
        insert into core.addresses (city_id, street, number, house_number, geom, postcode)
        -- Keep one row for each address, preferably the building's own, because every shop in a building repeats its
        -- address.
        select distinct on (l.street collate "C", h.number, h.house_number, floor(st_x(l.geom) * 500), floor(st_y(l.geom) * 500))
            p_city_id, l.street, h.number, h.house_number, l.geom, core.plain_postcode(left(btrim(split_part(l.postcode, ';', 1)), 12))
        from located as l
        cross join lateral core.house_numbers(l.house_number, v_numbering) as h
        where l.street <> '' and l.geom && v_bounds
        order by l.street collate "C", h.number, h.house_number, floor(st_x(l.geom) * 500), floor(st_y(l.geom) * 500),
            l.kind is not null, l.postcode is null
    )

    insert into core.map_features (city_id, layer, kind, name, min_zoom, geom)
    select p_city_id, s.layer, 'building', null, 15, st_transform(s.shape, 3857)
    from shapes as s
    where s.layer = 'buildings'
    union all
    select
        p_city_id, s.layer, s.drawn_as, s.name,
        case
            when s.drawn_as in ('sea', 'river') then 8
            when s.drawn_as in ('rail', 'canal') then 11
            when st_dimension(m.shape) = 1 then 13
            -- Show an area from the zoom level at which it is about four pixels wide. Show a named area from zoom 13 at
            -- the latest, because core.describe_position finds only the parks whose min_zoom is below 14.
            else greatest(8, least(case when s.name is null then 16 else 13 end, ceil(ln(313000 / sqrt(st_area(m.shape) + 1)) / ln(2))))
        end,
        piece
    from shapes as s
    cross join lateral (
        select st_collectionextract(st_makevalid(st_transform(s.shape, 3857)), st_dimension(s.shape) + 1) offset 0
    ) as m (shape)
    cross join lateral st_subdivide(m.shape, 512) as piece
    where s.layer <> 'buildings'
    union all
    select p_city_id, z.layer, l.kind, l.name, z.min_zoom, st_transform(l.geom, 3857)
    from located as l
    inner join (
        values
        ('stations', 12, '{station}'::text[]),
        ('stations', 14, '{halt,bus_station,ferry_terminal}'),
        ('stations', 16, '{tram_stop,subway_entrance}'),
        ('place_names', 8, '{city}'),
        ('place_names', 10, '{town}'),
        ('place_names', 12, '{village,suburb,borough}'),
        ('place_names', 13, '{quarter,neighbourhood,hamlet,island}'),
        ('place_names', 14, '{park,nature_reserve,cemetery,hospital,police,university,water,bay}'),
        ('place_names', 16, '{square,garden,pharmacy,school,museum,theatre,library,townhall,mall,stadium,place_of_worship}')
    ) as z (layer, min_zoom, kinds) on l.kind = any(z.kinds)
    where l.name is not null and l.geom && v_bounds;

    insert into core.boundaries (city_id, admin_level, town, geom)
    select
        p_city_id, o.drawn_as::smallint,
        (
            select min(p.name) from core.places as p
            where p.city_id = p_city_id and p.kind in ('town', 'village') and p.name = o.name and st_intersects(b.geom, p.geom)
        ),
        b.geom
    from map_objects as o
    cross join lateral (
        select st_collectionextract(st_intersection(st_makevalid(st_simplify(st_buildarea(st_setsrid(o.geom, 4326)), 0.00005, true)), v_bounds), 3) offset 0
    ) as b (geom)
    where o.layer = 'boundaries' and not st_isempty(b.geom);

    insert into core.wheelchair_tags (city_id, subject, access, geom)
    select p_city_id, o.name, o.drawn_as, case when o.name = 'building' then s.shape else st_pointonsurface(s.shape) end
    from map_objects as o
    cross join lateral core.object_shape(o.geom, o.is_area) as s (shape)
    where o.layer = 'wheelchair' and s.shape && v_bounds;

    perform core.store_ways_in(p_city_id, v_bounds);
    perform core.store_barriers(p_city_id, v_bounds);

    -- Keep a name that the operator chose. Replace a file name such as "sao-paulo-latest" with the map's "São Paulo".
    update core.cities as c
    set display_name = (
        select p.name
        from core.places as p
        cross join lateral (
            select bool_or(core.plain_words(n) = (core.plain_words(c.name))[:cardinality(core.plain_words(n))])
            from unnest(p.name || p.other_names) as n
        ) as m (is_meant)
        where p.city_id = p_city_id and p.kind in ('city', 'town') and p.name is not null
            and (m.is_meant or p.kind = 'city' and p.geom && c.walkable_bounds)
        order by m.is_meant desc, p.geom <-> st_centroid(c.walkable_bounds)
        limit 1
    )
    where c.city_id = p_city_id and c.display_name is null and c.name = lower(c.name);
end
$$;

comment on function core.store_places(integer) is
'Stores the places, addresses, postcodes, ways in, wheelchair tags, barriers, boundaries and base map of a city from the temporary table map_objects, of type core.map_object. Objects more than 1 km outside the streets are left out. A city without a display name gets one from the map.';

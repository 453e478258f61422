create or replace function core.help_places(
    p_city core.cities, p_position geometry, p_at timestamptz, p_needs core.walker_needs
) returns core.help_place[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_most constant integer := 9;
    v_local constant timestamp := p_at at time zone p_city.time_zone;
    v_found core.help_place[] := '{}';
    v_missing text[] := '{police,hospital,station,bar}';
    v_kinds text[];
    v_open integer := 0;
    v_inner_m float8 := -1;
    v_outer_m float8;
    v_box geometry;
begin
    if exists (select from core.local_layers as l where l.city_id = p_city.city_id and l.kind = 'help') then
        v_missing := v_missing || 'help_point'::text;
    end if;
    -- Search in rings, because a city centre has thousands of places within 2 km. Once enough open ones are found, only
    -- the missing kinds can change the result.
    foreach v_outer_m in array '{200,450,1000,2000}'::float8[] loop
        -- The margin includes both entries of a place that the map has twice, on either side of the ring's border.
        v_box := core.expand_metres(p_position, v_outer_m + 120);
        v_found := v_found || array(
            select (
                n.name, n.help_kind, st_x(n.geom), st_y(n.geom), n.street, n.house_number, n.opening_hours, n.open_min,
                n.metres, case when p_needs.is_step_free then core.wheelchair_access(p_city.city_id, n.geom) end
            )::core.help_place
            from (
                select distinct on (p.help_kind collate "C", p.name collate "C", d.x, d.y)
                    p.*, d.metres, case when p.open_minutes is not null then core.open_for(p, v_local) end as open_min
                from core.places as p
                cross join lateral (
                    select core.metres_apart(p_position, p.geom), round(st_x(p.geom) * 1000), round(st_y(p.geom) * 1000)
                ) as d (metres, x, y)
                where p.help_kind is not null and p.geom && v_box and p.city_id + 0 = p_city.city_id
                    and (v_open < v_most or p.help_kind = any(v_missing)) and d.metres <= 2000
                -- Of two branches next door to each other, keep the one that stays open longer.
                order by p.help_kind collate "C", p.name collate "C", d.x, d.y, p.open_minutes is null, open_min desc nulls last, d.metres
            ) as n
            where n.metres > v_inner_m and n.metres <= v_outer_m and case
                when n.open_min is not null then n.open_min * 60 > n.metres / p_needs.speed_mps
                -- At night, a florist without hours is as good as closed.
                else n.help_kind <> 'shop' or n.kind in ('convenience', 'fuel') or extract(hour from v_local) between 7 and 20
            end and (p_needs.keep_away is null or n.help_kind in ('police', 'hospital') or not exists (
                -- A walker who is inside a circle still gets the places that are farther from its centre than she is.
                select from unnest(p_needs.keep_away) as k (place)
                where core.metres_apart(center(k.place)::geometry, n.geom)
                    < least(radius(k.place), core.metres_apart(center(k.place)::geometry, p_position))
            )));
        select count(f.open_min), array_agg(f.kind) into v_open, v_kinds
        from unnest(v_found) as f
        where f.wheelchair is distinct from 'no';
        v_missing := array(select unnest(v_missing) except select unnest(v_kinds));
        -- Look one ring farther for a place that is known to be accessible.
        if p_needs.is_step_free and v_outer_m = 200 and 'yes' <> all(select f.wheelchair from unnest(v_found) as f) then
            v_open := 0;
        end if;
        exit when v_open >= v_most and v_missing = '{}';
        v_inner_m := v_outer_m;
    end loop;
    return array(
        select v_found[f.ordinality]
        from unnest(v_found) with ordinality as f
        cross join lateral (select f.wheelchair = 'no' is true, f.wheelchair = 'yes' is true) as w (is_barred, is_fit)
        window of_kind as (partition by f.kind order by w.is_barred, f.metres)
        order by
            f.open_min is not null and row_number() over (partition by f.open_min is null order by w.is_barred, f.metres) <= 3 desc,
            f.kind in ('police', 'hospital', 'help_point') and row_number() over of_kind = 1 desc,
            w.is_fit and row_number() over (partition by w.is_fit order by f.open_min is null, f.metres) = 1 desc,
            w.is_barred,
            f.kind in ('station', 'bar') and row_number() over of_kind = 1 desc,
            f.open_min is null, f.metres
        limit v_most);
end
$$;

comment on function core.help_places(core.cities, geometry, timestamptz, core.walker_needs) is
'Returns the nine most useful places within 2 km of a position (EPSG:4326) that may be open on arrival, best first. Near a place to keep away from, only police and hospitals count. For a step-free walk, places that a wheelchair cannot enter give way to others, and the nearest that it can is included.';
grant execute on function core.help_places(core.cities, geometry, timestamptz, core.walker_needs) to saferoute_api;

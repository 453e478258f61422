create or replace function core.help_nearby(p_position geometry, p_at timestamptz) returns json
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_city core.cities;
    v_facts record;
    v_local timestamp;
    v_place record;
    v_walk json;
    v_places json[] := '{}';
begin
    perform core.check_time(p_at);
    perform core.refuse_swapped(p_position);
    v_city := core.city_at(p_position);
    perform core.snap_position(v_city, p_position);
    v_facts := core.city_facts(v_city);
    v_local := p_at at time zone v_city.time_zone;
    for v_place in
        with
        near as (
            select distinct on (p.help_kind, p.name, st_snaptogrid(p.geom, 0.001))
                p.*, d.metres, core.open_for(p, v_local) as open_min
            from core.places as p
            cross join lateral (select core.metres_apart(p_position, p.geom)) as d (metres)
            where p.help_kind is not null and p.geom && core.expand_metres(p_position, 2000)
                and p.city_id + 0 = v_city.city_id and d.metres <= 2000
            order by p.help_kind, p.name, st_snaptogrid(p.geom, 0.001), p.open_minutes is null
        ),

        numbered as (
            select
                n.*,
                row_number() over (partition by n.open_min is null order by n.metres) as nearest,
                row_number() over (partition by n.help_kind order by n.metres) as nearest_of_kind
            from near as n
            where case
                when n.open_min is not null then n.open_min * 60 > n.metres / core.walking_speed()
                -- At night, a florist without hours is as good as closed.
                else n.help_kind <> 'shop' or n.kind in ('convenience', 'fuel') or extract(hour from v_local) between 7 and 20
            end
        )

        -- Keep only the nine most useful places, because each one costs a route search.
        select n.*
        from numbered as n
        order by
            n.open_min is not null and n.nearest <= 3 desc,
            n.help_kind in ('police', 'hospital') and n.nearest_of_kind = 1 desc,
            n.help_kind in ('station', 'bar') and n.nearest_of_kind = 1 desc,
            n.open_min is null, n.metres
        limit 9
    loop
        exit when cardinality(v_places) = 6;
        begin
            -- Take the last route of the response. There is usually only one. After dark and without crime data there
            -- may be two, and the last one avoids isolated ways.
            v_walk := api.safe_routes(
                st_x(p_position), st_y(p_position), st_x(v_place.geom), st_y(v_place.geom), depart_at => p_at, aversions => '{3}'
            ) -> 'features' -> -1;
        exception
            when sqlstate 'SR011' or sqlstate 'SR012' or sqlstate 'SR014' then
                continue; -- Skip this place, because no route leads there.
        end;
        continue when v_place.open_min * 60 <= (v_walk -> 'properties' ->> 'duration_s')::float8;
        v_places := v_places || json_build_object(
            'name', v_place.name,
            'kind', v_place.help_kind,
            'lon', round(st_x(v_place.geom)::numeric, 6),
            'lat', round(st_y(v_place.geom)::numeric, 6),
            'address', core.address_text(v_place.street, v_place.house_number, v_facts.country),
            'status', case when v_place.open_min is null then 'unknown' else 'open' end,
            'open_until', case
                when v_place.open_min < 10080 then to_char(v_local + make_interval(mins => v_place.open_min), 'YYYY-MM-DD"T"HH24:MI')
            end,
            'opening_hours', v_place.opening_hours,
            'length_m', v_walk -> 'properties' -> 'length_m',
            'duration_s', v_walk -> 'properties' -> 'duration_s',
            'walk', v_walk
        );
    end loop;
    return json_build_object(
        'city', v_city.name,
        'local_time', to_char(v_local, 'YYYY-MM-DD"T"HH24:MI'),
        'emergency_number', v_facts.emergency_number,
        'notice', case
            when cardinality(v_places) = 0 then 'The map shows no place within 2 km that may be open. There may be places that it lacks.'
            when not exists (select from unnest(v_places) as p where p ->> 'status' = 'open')
                then 'No place within 2 km is known to be open. The opening hours of these places are unknown.'
        end,
        'places', (
            select coalesce(json_agg(p order by p ->> 'status', (p ->> 'length_m')::float8), '[]') from unnest(v_places) as p
        )
    );
end
$$;

comment on function core.help_nearby(geometry, timestamptz) is
'Builds the response of api.help_nearby for a position (EPSG:4326) at a time. Raises SR014 if the position is in no imported city, and SR011 if no street is near.';
grant execute on function core.help_nearby(geometry, timestamptz) to saferoute_api;

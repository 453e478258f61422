create or replace function core.search_places(p_query text, p_near geometry, p_language text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
-- PostgreSQL caches only 32 compiled regular expressions. A search that uses more compiles all of them each time, which
-- doubles its cost. So these functions prefer LIKE, and put a cheap test before a pattern that rarely matches.
declare
    v_lon constant float8 := st_x(p_near);
    v_lat constant float8 := st_y(p_near);
    v_is_link constant boolean := strpos(p_query, ':') > 0 and p_query ~* '\m(https?://|geo:)';
    v_typed_postcode text;
    v_query text;
    v_text text;
    v_found core.found_place[];
    v_place core.found_place;
    v_earlier core.found_place;
    v_shown core.found_place[] := '{}';
begin
    if length(p_query) > 200 and not (v_is_link and length(p_query) <= 2000) then
        perform core.fail('SR018', format('query has %s characters; at most 200 are allowed', length(p_query)));
    end if;
    perform core.refuse_swapped(p_near);
    v_query := core.ascii_digits(p_query);
    v_text := v_query;
    v_found := array(select p from core.typed_position(case when v_is_link then core.linked_position(v_query) else v_query end, p_language) as p);
    if v_found = '{}' and not v_is_link then
        -- Take the postcode out first, or a part of it would be read as the house number.
        if v_query ~ '[0-9]' then
            select p.typed, p.rest into v_typed_postcode, v_text from core.typed_postcode(v_query) as p where p.is_certain;
            v_text := coalesce(v_text, v_query);
        end if;
        v_found := array(
            select p
            from (
                select * from core.typed_places(v_text, v_lon, v_lat, p_language) where v_typed_postcode is null or v_text !~ '^[0-9 ]*[a-z]?$'
                union all
                select * from core.postcode_places(v_query, v_lon, v_lat, p_language) where v_query ~ '[0-9]'
                union all
                select * from core.crossings(v_text, v_lon, v_lat)
            ) as f
            cross join lateral (select row(f.*)::core.found_place) as r (p)
            order by f.score - core.distance_penalty(core.flat_distance(v_lon, v_lat, f.lon, f.lat)) desc, f.name, f.lon
        );
    end if;
    <<places>>
    foreach v_place in array v_found loop
        exit when cardinality(v_shown) = 10 or v_place.score < v_found[1].score - 0.35;
        -- Other cities are shown only if one of them has the best match.
        continue when core.flat_distance(v_lon, v_lat, v_place.lon, v_place.lat) > 50000
            and core.flat_distance(v_lon, v_lat, v_found[1].lon, v_found[1].lat) <= 50000;
        -- Skip duplicates within 100 m. The map often has one place several times, such as a point and a building, or a
        -- stop on each side of the street.
        foreach v_earlier in array v_shown loop
            continue places when v_earlier.name = v_place.name and v_earlier.kind = v_place.kind
                and core.flat_distance(v_earlier.lon, v_earlier.lat, v_place.lon, v_place.lat) < 100;
        end loop;
        v_shown := v_shown || v_place;
    end loop;
    -- Tell houses with the same address apart, unless a postcode or a village has chosen between them.
    for v_n in 1..cardinality(v_shown) loop
        v_place := v_shown[v_n];
        continue when v_place.kind <> 'address' or v_place.notice is not null;
        foreach v_earlier in array v_shown loop
            continue when (v_earlier.name, v_earlier.kind, v_earlier.city_id) <> (v_place.name, v_place.kind, v_place.city_id)
                or v_earlier.score < v_place.score - 0.1
                or core.flat_distance(v_earlier.lon, v_earlier.lat, v_place.lon, v_place.lat) < 300;
            v_place.address := (core.settlement_at(st_point(v_place.lon, v_place.lat, 4326), '')).area;
            v_place.notice := core.search_notice(p_language, 'several places');
            v_shown[v_n] := v_place;
            exit;
        end loop;
    end loop;
    for v_n in 1..cardinality(v_shown) loop
        exit when v_typed_postcode is null;
        v_place := v_shown[v_n];
        v_place.notice := nullif(concat_ws(' ', v_place.notice, core.postcode_notice(v_place, v_typed_postcode, p_language)), '');
        v_shown[v_n] := v_place;
    end loop;
    return (
        with cities as materialized (
            select c.city_id, c.name, (core.city_facts(c)).display_name
            from core.cities as c
            where c.city_id = any(array(select s.city_id from unnest(v_shown) as s))
        )

        select coalesce(json_agg(json_build_object(
            'name', p.name,
            'kind', p.kind,
            'lon', round(p.lon * 1e6) / 1e6,
            'lat', round(p.lat * 1e6) / 1e6,
            'address', p.address,
            'city', c.name,
            'city_name', c.display_name,
            'distance_m', round(st_distance(st_point(p.lon, p.lat, 4326)::geography, p_near::geography, false)),
            'missing_house_number', p.missing_house_number,
            'notice', p.notice
        ) order by p.ordinality), '[]')
        from unnest(v_shown) with ordinality as p
        left join cities as c on c.city_id = p.city_id
    );
end
$$;

comment on function core.search_places(text, geometry, text) is
'Builds the response of api.search_places: at most 10 places, the best first. The distance from p_near (EPSG:4326, may be null) decides between similar matches. Notices are in p_language.';
grant execute on function core.search_places(text, geometry, text) to saferoute_api;

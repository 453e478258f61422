create or replace function core.postcode_places(p_query text, p_lon float8, p_lat float8, p_language text) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 10
set search_path = core, public, pg_temp
as $$
declare
    v_postcode constant record := core.typed_postcode(p_query);
    v_code constant text := v_postcode.code;
    v_rest constant text := v_postcode.rest;
    v_words constant text[] := (core.plain_words(p_query))[:12];
    v_rest_words text[];
    v_number integer;
    v_numbers integer[];
begin
    if v_code is null then
        return;
    end if;
    -- "ZZ8 7X" is a postcode that is still being typed, and not house 7x.
    if v_code ~ '^[a-z]' and v_words = array[v_code, v_rest] and v_rest ~ '^[0-9][a-z]?$' then
        return query
        select p.city_id, p.name, 'postcode', st_x(p.geom), st_y(p.geom), null, null, null, 1.1::float8
        from core.postcodes as p
        where p.code between v_code || v_rest and v_code || v_rest || 'zz' and starts_with(p.code, v_code || v_rest)
        order by p.code
        limit 10;
        if found then
            return;
        end if;
    end if;
    -- The city may be followed by its state.
    v_rest_words := core.plain_words(regexp_replace(v_rest, ' [a-z]{2}$', ''));
    v_number := substring(v_rest from '^([0-9]{1,6}) ?[a-z]?$');
    if v_number is not null then
        return query
        select
            a.city_id, core.address_text(a.street collate "default", a.house_number, (core.city_facts(c)).country), 'address',
            st_x(a.geom), st_y(a.geom), null, m.missing,
            coalesce(
                core.search_notice(p_language, 'other number', m.missing, a.house_number),
                case when min(a.street) over () <> max(a.street) over () then core.search_notice(p_language, 'several streets') end),
            case when m.missing is null then 1.5 else 1.1 end::float8
        from core.addresses as a
        inner join core.cities as c on c.city_id = a.city_id
        cross join lateral (
            select case when core.plain_house_number(a.house_number) <> core.plain_house_number(v_rest) and a.house_number !~ '[-–]' then v_rest end
        ) as m (missing)
        where a.postcode = v_code and a.number = v_number
        order by m.missing is not null, core.flat_distance(p_lon, p_lat, st_x(a.geom), st_y(a.geom))
        limit 20;
        if found then
            return;
        end if;
    end if;
    return query
    select
        p.city_id, p.name, 'postcode', st_x(p.geom), st_y(p.geom), null, case when v_number is not null then v_rest end,
        case when v_number is not null then format('House number %s is not on the map. This is the middle of the postcode.', v_rest) end,
        1.1::float8
    from core.postcodes as p inner join core.cities as c on c.city_id = p.city_id
    where p.code = v_code and (v_number is not null or v_rest_words <@ core.plain_words((core.city_facts(c)).display_name));
    -- In "2400 Boston Street", the only number is that of the house.
    if found or v_code ~ '^[0-9]+$' and v_rest !~ '\m[0-9]+[a-z]?\M' and (v_words[1] = v_code or length(v_code) < 5 and p_query !~ ',') then
        return;
    end if;
    v_numbers := array(select m[1]::integer from regexp_matches(v_rest, '[0-9]{1,6}', 'g') as m);
    return query
    select f.city_id, f.name, f.kind, st_x(g.geom), st_y(g.geom), f.address, f.missing_house_number, f.notice,
        -- The areas of postcodes overlap, so a house that has this one outranks a house that only lies in its area.
        f.score + case when f.kind = 'address' and exists (
            select from core.addresses as a
            cross join lateral coalesce(
                v_rest_words[array_position(v_rest_words, a.number::text):], array[a.number::text]) as w (words)
            where a.postcode = v_code and a.number = any(v_numbers) and st_x(a.geom) = f.lon and st_y(a.geom) = f.lat
                -- House 56 must not outrank the typed 56 bis, whose postcode the map lacks.
                and (f.missing_house_number is not null or core.house_number_fit(
                    a.house_number, core.typed_house_number(v_rest, w.words, w.words), w.words, 'plain') > 0.7)
        ) then 0.3 else 0.15 end
    from core.postcodes as p
    cross join lateral core.typed_places(v_rest, st_x(p.geom), st_y(p.geom), p_language) as f
    cross join lateral core.expand_metres(p.bounds, 300) as n (near)
    cross join lateral (
        select case
            when n.near && st_point(f.lon, f.lat, 4326) then st_point(f.lon, f.lat, 4326)
            -- A long street passes through many postcodes.
            when f.kind = 'street' and f.missing_house_number is null then (
                select st_closestpoint(e.geom, p.geom) from core.road_edges as e
                where e.geom && n.near and e.name = f.name collate "default"
                order by st_distance(e.geom, p.geom)
                limit 1
            )
        end
        offset 0
    ) as g (geom)
    where p.code = v_code and f.city_id = p.city_id and n.near && g.geom;
end
$$;

comment on function core.postcode_places(text, float8, float8, text) is
'Returns the results for a query that contains a postcode of the map: the postcode itself, its houses with the typed number, or what the rest of the query finds in its area, with a higher score.';
grant execute on function core.postcode_places(text, float8, float8, text) to saferoute_api;

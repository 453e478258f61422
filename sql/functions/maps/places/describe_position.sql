create or replace function core.describe_position(p_city core.cities, p_position geometry, p_language text, p_precision text)
returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    -- The last value of a key wins, so English is the fallback.
    v_wording constant jsonb := (
        select jsonb_object_agg(p.phrase, p.words order by p.language <> 'en')
        from core.place_phrases as p
        where p.language in (p_language, 'en')
    );
    v_facts constant record := core.city_facts(p_city);
    v_on_map geometry;
    v_street text;
    v_distance_m float8;
    v_cross_street text;
    v_park text;
    v_area text;
    v_town text;
    v_short text;
    v_words text;
begin
    if p_precision <> 'area' then
        select s.street, s.distance_m, case when p_precision = 'exact' then s.cross_street end
        into v_street, v_distance_m, v_cross_street
        from core.streets_at(p_city.city_id, p_position) as s;
    end if;
    if p_precision = 'exact' then
        v_on_map := st_transform(p_position, 3857);
        select left(f.name, 60) into v_park
        from core.map_features as f
        where f.min_zoom < 14 and f.layer = 'parks' and f.name is not null and st_intersects(f.geom, v_on_map)
        order by f.min_zoom desc, f.name
        limit 1;
    end if;
    select s.area, s.town into v_area, v_town from core.settlement_at(p_position, v_facts.display_name) as s;

    v_short := core.short_street_name(v_street);
    v_words := case
        when v_park is not null and v_street is not null then format(v_wording ->> 'a near b', v_park, v_short)
        when v_park is not null then v_park
        when v_street is null then nullif(v_area, v_town)
        when v_distance_m > 30 or p_precision = 'street' then format(v_wording ->> 'near a', v_short)
        when v_cross_street is null then v_short
        -- Name the quadrant only once: "Monroe Street NW near 13th Street".
        else format(v_wording ->> 'a near b', v_short, regexp_replace(
            core.short_street_name(v_cross_street), coalesce(substring(v_short from ' [NS][EW]$'), '') || '$', ''))
    end;
    return json_build_object(
        'text', concat_ws(', ', v_words, coalesce(v_town, v_facts.display_name)),
        'street', v_street,
        'cross_street', v_cross_street,
        'park', v_park,
        'area', v_area,
        'city', p_city.name,
        'city_name', v_facts.display_name,
        'country', v_facts.country,
        'emergency_number', v_facts.emergency_number
    );
end
$$;

comment on function core.describe_position(core.cities, geometry, text, text) is
'Builds the response of api.place_at for a position (EPSG:4326) in a city. If p_precision is "street", it says only which street is near. If it is "area", it names no street.';
grant execute on function core.describe_position(core.cities, geometry, text, text) to saferoute_api, saferoute_tasks;

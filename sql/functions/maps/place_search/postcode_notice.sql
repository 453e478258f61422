create or replace function core.postcode_notice(p_place core.found_place, p_typed text, p_language text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_code constant text := core.plain_postcode(p_typed);
    v_at constant geometry := st_point(p_place.lon, p_place.lat, 4326);
    v_bounds constant geometry := (select p.bounds from core.postcodes as p where p.code = v_code and p.city_id = p_place.city_id);
    v_own text;
begin
    if v_bounds is null then
        return case when exists (select from core.postcodes as p where p.city_id = p_place.city_id)
            then core.search_notice(p_language, 'unknown postcode', upper(p_typed)) end;
    end if;
    -- A house may have a second postcode, which only the bounds show.
    if p_place.kind = 'address' and not v_bounds && v_at then
        select p.name into v_own
        from core.addresses as a
        inner join core.postcodes as p on p.code = a.postcode and p.city_id = a.city_id
        where a.city_id = p_place.city_id and st_x(a.geom) = p_place.lon and st_y(a.geom) = p_place.lat
            -- Addresses are indexed by their street, which is the beginning or the end of the name.
            and a.street = any(array(
                select btrim(s, ', ') collate "C"
                from generate_series(1, length(p_place.name)) as n, unnest(array[left(p_place.name, n), right(p_place.name, n)]) as s))
        limit 1;
    end if;
    return case
        when v_own is not null then core.search_notice(p_language, 'other postcode', v_own, upper(p_typed))
        when not core.expand_metres(v_bounds, 300) && v_at then core.search_notice(p_language, 'distant postcode', upper(p_typed))
    end;
end
$$;

comment on function core.postcode_notice(core.found_place, text, text) is
'Returns a notice if a result of the search does not match the postcode that was typed, or else null. A map without postcodes gives none.';
grant execute on function core.postcode_notice(core.found_place, text, text) to saferoute_api;

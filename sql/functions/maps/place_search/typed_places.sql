create or replace function core.typed_places(p_query text, p_lon float8, p_lat float8, p_language text) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 30
set search_path = core, public, pg_temp
as $$
declare
    v_address constant text := core.typed_address(p_query);
    v_pair text[];
    v_found constant core.found_place[] := array(select p from core.named_places(v_address, p_lon, p_lat, p_language) as p);
    v_parts text[];
begin
    return query select f.* from unnest(v_found) as f;
    -- What looks like a flat or a district may be part of a name, as in "Room 39".
    if v_address <> lower(p_query) and core.plain_words(v_address) <> core.plain_words(p_query) then
        return query select p.* from core.named_places(p_query, p_lon, p_lat, p_language) as p where p.kind not in ('address', 'street');
    end if;
    if v_address !~ '[0-9]' then
        return;
    elsif exists (select from unnest(v_found) as f where f.kind = 'address' and f.notice is null) then
        return;
    end if;
    -- In Latin letters, the Japanese "3-8-5 Wakaba" is house 8-5 of Wakaba 3-chome.
    if v_address like '%-%-%' then
        return query
        select p.* from core.named_places(regexp_replace(v_address, '([0-9])-(?=[0-9]+-)', '\1chome '), p_lon, p_lat, p_language) as p
        where p.kind = 'address' and p.notice is null and p.name like '%丁目%';
    end if;
    -- The name of a building, a person or the town may precede the street. The street's name must then be complete,
    -- or "12, Unknown Road, Eastby" would find 12 Eastby Road.
    v_parts := case when v_address like '%,%' then
        regexp_match(v_address, '^([0-9][^, ]*,)?([^0-9,]+),( *[0-9][^, ]*,[^,]+|[^,]+(?:, *[0-9][^, ]*)?)(.*)$') end;
    if v_parts is not null then
        return query
        select p.*
        from core.named_places(concat(v_parts[1], v_parts[3], v_parts[4], ',', v_parts[2]), p_lon, p_lat, p_language) as p
        where p.kind = 'address'
            and cardinality(core.plain_words(p.name)) <= cardinality(core.plain_words(concat(v_parts[1], v_parts[3])));
    end if;
    -- "2/145" is flat 2 of house 145 in Australia and Canada, but flat 145 of house 2 in Scotland. Unless the map has
    -- that very number, offer both, and rank the larger number first.
    v_pair := case when v_address like any('{%-%,%/%}') then
        regexp_match(v_address, '^(([0-9]{1,6})[a-z]?) ?[-/] ?(([0-9]{1,6})[a-z]?)([ ,].+)$') end;
    if v_pair[2]::integer < v_pair[4]::integer then
        return query
        select
            p.city_id, p.name, p.kind, p.lon, p.lat, p.address, p.missing_house_number,
            coalesce(p.notice, core.search_notice(p_language, 'flat and house', v_pair[1], v_pair[3])), p.score + 0.1
        from core.named_places(v_pair[3] || v_pair[5], p_lon, p_lat, p_language) as p
        where p.kind = 'address' or p.missing_house_number is not null;
    end if;
end
$$;

comment on function core.typed_places(text, float8, float8, text) is
'Returns the results of core.named_places for each way in which a query can be read: as an address without its flat or the name before it, and as a name.';
grant execute on function core.typed_places(text, float8, float8, text) to saferoute_api;

create or replace function core.typed_position(p_query text, p_language text) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 1
set search_path = core, public, pg_temp
as $$
declare
    -- Drop the invisible marks of writing direction, which some apps copy with the numbers.
    v_text text := upper(btrim(translate(p_query, '−′’″”º' || U&'\00a0\200b\200e\200f\202a\202c\2066\2069\feff', '-''''""° '), E' ()[]\n'));
    v_angle constant text := '([-+]?[0-9]{1,3}(?:[.,][0-9]{1,17}°?|°))\s*(?:([0-9]{1,2}(?:\.[0-9]{1,9})?)''\s*)?'
        '(?:([0-9]{1,2}(?:\.[0-9]{1,9})?)"\s*)?([NSEW])?';
    v_parts text[];
    v_degrees float8[];
    v_lon float8;
    v_lat float8;
    v_city_id integer;
    v_notice text;
begin
    if v_text !~ '^[-+0-9.,;/°''"NSEW\s]+$' then
        return;
    end if;
    v_text := regexp_replace(v_text, '^([NSEW])\s*([^NSEW]*[^NSEW\s,;/])[\s,;/]+([NSEW])\s*([^NSEW]+)$', '\2\1 \4\3');
    v_parts := regexp_match(v_text, '^' || v_angle || '[\s,;/]+' || v_angle || '$');
    if v_parts is null then
        return;
    end if;
    v_degrees := array(
        select case when v_parts[n] like '-%' or v_parts[n + 3] in ('S', 'W') then -1 else 1 end * (
            abs(translate(v_parts[n], ',°', '.')::float8)
            + coalesce(v_parts[n + 1]::float8, 0) / 60 + coalesce(v_parts[n + 2]::float8, 0) / 3600)
        from unnest('{1,5}'::integer[]) as n
        order by n
    );
    if v_parts[4] in ('E', 'W') or v_parts[8] in ('N', 'S') then
        v_degrees := array[v_degrees[2], v_degrees[1]];
    end if;
    v_lat := v_degrees[1];
    v_lon := v_degrees[2];
    v_city_id := (core.place_at(st_point(v_lon, v_lat, 4326))).city_id;
    if v_city_id is null and coalesce(v_parts[4], v_parts[8]) is null then
        v_city_id := (core.place_at(st_point(v_lat, v_lon, 4326))).city_id;
        if v_city_id is not null then
            v_lat := v_degrees[2];
            v_lon := v_degrees[1];
            v_notice := core.search_notice(p_language, 'swapped coordinates');
        end if;
    end if;
    perform core.position(v_lon, v_lat);
    return query select
        v_city_id, round(v_lat::numeric, 5) || ', ' || round(v_lon::numeric, 5), 'coordinates', v_lon, v_lat, null, null,
        case when v_city_id is null then core.search_notice(p_language, 'unmapped coordinates') else v_notice end, 1::float8;
end
$$;

comment on function core.typed_position(text, text) is
'Parses coordinates that a user typed or pasted, in decimal degrees or in degrees, minutes and seconds, and returns them as a search result. Returns no row for other text. The first number is taken as the latitude, unless the letters N, S, E and W or the locations of the imported cities show that the order is reversed.';
grant execute on function core.typed_position(text, text) to saferoute_api;

create or replace function core.typed_places(p_query text, p_lon float8, p_lat float8) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 30
set search_path = core, public, pg_temp
as $$
declare
    v_address constant text := core.typed_address(p_query);
    v_pair constant text[] := regexp_match(v_address, '^(([0-9]{1,6})[a-z]?) ?[-/] ?(([0-9]{1,6})[a-z]?)([ ,].+)$');
    v_found constant core.found_place[] := array(select p from core.named_places(v_address, p_lon, p_lat) as p);
begin
    return query select f.* from unnest(v_found) as f;
    -- What looks like a flat or a district may be part of a name, as in "Room 39".
    if core.plain_words(v_address) <> core.plain_words(p_query) then
        return query select p.* from core.named_places(p_query, p_lon, p_lat) as p where p.kind not in ('address', 'street');
    end if;
    -- "2/145" is flat 2 of house 145 in Australia and Canada, but flat 145 of house 2 in Scotland. Unless the map has
    -- that very number, offer both, and rank the larger number first.
    if v_pair[2]::integer < v_pair[4]::integer
        and not exists (select from unnest(v_found) as f where f.kind = 'address' and f.notice is null) then
        return query
        select
            p.city_id, p.name, p.kind, p.lon, p.lat, p.address, p.missing_house_number,
            coalesce(p.notice, format('This was read as flat %s of house %s.', v_pair[1], v_pair[3])), p.score + 0.1
        from core.named_places(v_pair[3] || v_pair[5], p_lon, p_lat) as p
        where p.kind = 'address' or p.missing_house_number is not null;
    end if;
end
$$;

comment on function core.typed_places(text, float8, float8) is
'Returns the results of core.named_places for each way in which a query can be read: as an address without its flat, and as a name.';
grant execute on function core.typed_places(text, float8, float8) to saferoute_api;

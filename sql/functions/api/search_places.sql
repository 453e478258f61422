create or replace function api.search_places(
    query text, lon float8 default null, lat float8 default null, language text default 'en'
) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.search_places(
        query, case when num_nonnulls(lon, lat) > 0 then core.position(lon, lat) end,
        coalesce(lower(substring(language from '^[A-Za-z]+')), 'en'));
end
$$;

comment on function api.search_places(text, float8, float8, text) is
'Find an address, crossing, station, named place, kind of place or typed coordinates. It returns at most 10 results with `name`, `kind`, `lon` and `lat`, the best first, and prefers those near `lon` and `lat`. The query may be unfinished, abbreviated, without accents, and have a typing error. If the map lacks a house number, the result is the street with a `notice`, which is in `language`, as for `place_at`.';
alter function api.search_places(text, float8, float8, text) owner to saferoute_api;
grant execute on function api.search_places(text, float8, float8, text) to web_anon, authenticated, integrator, web_operator;

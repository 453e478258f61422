create or replace function api.search_streets(
    query text, city text default null, lon float8 default null, lat float8 default null
) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.search_streets(
    query, city, case when num_nonnulls(lon, lat) > 0 then core.position(search_streets.lon, search_streets.lat) end)
$$;

comment on function api.search_streets(text, text, float8, float8) is
'Find streets by name. It returns at most 20, nearest to `lon` and `lat` first or, without a position, longest first. Like `search_places`, it accepts unfinished words, abbreviations, accents, other scripts, house numbers and one typing error.';
alter function api.search_streets(text, text, float8, float8) owner to saferoute_api;
grant execute on function api.search_streets(text, text, float8, float8) to web_anon, authenticated, integrator, web_operator;

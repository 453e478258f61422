create or replace function api.cities() returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.city_list()
$$;

comment on function api.cities() is
'List the cities that have a map, most recently imported first. Each has `name`, `display_name`, `country`, `emergency_number`, `bounds` (west, south, east, north), `centre` (lon, lat) and `time_zone`. `data_from` and `data_until` give the period that the crime data covers, and are null if there is none. `risk_test` says in English how well the risk predicted the newest crimes. `is_demo` is true for the made-up demo city.';
alter function api.cities() owner to saferoute_api;
grant execute on function api.cities() to web_anon, authenticated, integrator, web_operator;

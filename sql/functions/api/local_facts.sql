create or replace function api.local_facts(time_zone text default null, lon float8 default null, lat float8 default null) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select to_json(core.local_facts(case when core.is_place(lon, lat) then st_point(lon, lat, 4326) end, core.known_time_zone(time_zone)))
$$;

comment on function api.local_facts(text, float8, float8) is
'Return the local `time_zone`, `country` and `emergency_number`. They are those of the imported city at the position (`is_mapped`), or else those of the phone''s IANA time zone, or else null. An unusable position or zone is ignored.';
alter function api.local_facts(text, float8, float8) owner to saferoute_api;
grant execute on function api.local_facts(text, float8, float8) to web_anon, authenticated, integrator, web_operator;

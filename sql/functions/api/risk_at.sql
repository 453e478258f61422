create or replace function api.risk_at(lon float8, lat float8, at timestamptz default now()) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.risk_at(core.position(risk_at.lon, risk_at.lat), coalesce(risk_at.at, now()))
$$;

comment on function api.risk_at(float8, float8, timestamptz) is
'Return the risk (0 to 1) of the street nearest to a position. If no crime source covers that place, the risk is null and is_known is false.';
alter function api.risk_at(float8, float8, timestamptz) owner to saferoute_api;
grant execute on function api.risk_at(float8, float8, timestamptz) to web_anon, authenticated, integrator;

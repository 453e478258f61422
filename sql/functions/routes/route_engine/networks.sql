create or replace function routing.networks() returns table (city_id integer, version text)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select v.city_id, v.version from core.network_versions as v
$$;

alter function routing.networks() owner to saferoute_api;
comment on function routing.networks() is
'Returns every city, and the version of its streets and their risk.';
grant execute on function routing.networks() to authenticator;

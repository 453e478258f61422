create or replace function routing.is_risk_proven(p_city_id integer) returns boolean
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.risk_verdict(p_city_id) is not distinct from 'predicts'
$$;

comment on function routing.is_risk_proven(integer) is
'Returns whether a city''s map has passed its test, on which core.search_risk depends.';
alter function routing.is_risk_proven(integer) owner to saferoute_api;
grant execute on function routing.is_risk_proven(integer) to authenticator;

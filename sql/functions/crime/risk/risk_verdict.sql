create or replace function core.risk_verdict(p_city_id integer) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return coalesce((select t.verdict from core.risk_tests as t where t.city_id = p_city_id), 'too few crimes');
end
$$;

comment on function core.risk_verdict(integer) is
'Returns the verdict of core.risk_tests on a city''s map. A city without a test counts as having too few crimes.';
grant execute on function core.risk_verdict(integer) to saferoute_api, saferoute_tasks;

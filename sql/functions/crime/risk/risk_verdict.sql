create or replace function core.risk_verdict(p_city_id integer) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (select t.verdict from core.risk_tests as t where t.city_id = p_city_id);
end
$$;

comment on function core.risk_verdict(integer) is
'Returns the verdict of core.risk_tests on a city''s map, or null before its first test.';
grant execute on function core.risk_verdict(integer) to saferoute_api, saferoute_tasks;

create or replace function core.risk_level(p_risk float8) returns text
language sql immutable parallel safe security invoker
as $$
select case when p_risk >= 0.5 then 'high' when p_risk >= 0.2 then 'some' when p_risk >= 0 then 'low' else 'unknown' end
$$;

comment on function core.risk_level(float8) is
'Returns the word for a risk that apps show. A high risk is that of a risky stretch. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.risk_level(float8) to saferoute_api;

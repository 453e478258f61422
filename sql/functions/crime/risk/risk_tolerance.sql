create or replace function core.risk_tolerance() returns float8
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select 0.01::float8
$$;

comment on function core.risk_tolerance() is
'Returns the largest change of risk, in an average hour, that a refresh may defer. It is one step of the risk in map tiles.';

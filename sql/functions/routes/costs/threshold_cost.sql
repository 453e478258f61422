create or replace function core.threshold_cost(p_is_threshold boolean, p_aversion float8) returns float8
language sql immutable parallel safe security invoker
as $$
select case when p_is_threshold then 20000 * (1 + p_aversion) else 0 end
$$;

comment on function core.threshold_cost(boolean, float8) is
'Returns the cost of entering or leaving private ground, which is that of 20 km at the highest risk. Residents pay it at whichever gate they take, so it does not change their walk. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.threshold_cost(boolean, float8) to saferoute_api;

create or replace function core.distance_penalty(p_metres float8) returns float8
language sql immutable parallel safe security invoker
as $$
select coalesce(0.012 * ln(1 + p_metres / 1000) + case when p_metres > 50000 then 0.2 else 0 end, 0)
$$;

comment on function core.distance_penalty(float8) is
'Returns the amount to subtract from a search result''s score for its distance in metres. The amount is small within a city, and large beyond 50 km, where the result is probably in another city. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.distance_penalty(float8) to saferoute_api;

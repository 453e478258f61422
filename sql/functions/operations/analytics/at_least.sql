create or replace function core.at_least(p_people bigint, p_k integer, p_draw text) returns integer
language sql immutable parallel safe security invoker
as $$
select nullif(greatest(0, (p_people - (hashtextextended(p_draw, 0) & 1048575) % p_k) / p_k * p_k), 0)::integer
$$;

comment on function core.at_least(bigint, integer, text) is
'Rounds a number of people down for publication. All published numbers of people go through this function. The result is a multiple of p_k, the smallest group size that may be shown. It is up to 2 * p_k - 2 below the true number, depending on the random seed p_draw. Returns null instead of 0. The function sets no search_path, so that PostgreSQL can inline it.';

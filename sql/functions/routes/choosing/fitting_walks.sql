create or replace function core.fitting_walks(p_found core.found_walk[], p_aversions float8[], p_max_detour float8)
returns table (aversion float8, walk core.found_walk)
language sql immutable parallel safe security invoker rows 5
as $$
select a.aversion, f.walk
from unnest(p_aversions) as a (aversion)
cross join lateral (
    select w as walk
    from unnest(p_found) as w
    where w.aversion <= a.aversion
        and case when p_max_detour is null then w.aversion = a.aversion
                else w.length_m <= (1 + p_max_detour) * (select min(s.length_m) from unnest(p_found) as s where s.aversion = 0) end
    order by w.aversion desc
    limit 1
) as f
$$;

comment on function core.fitting_walks(core.found_walk[], float8[], float8) is
'Choose the route to offer for each requested risk aversion. Among the routes that are at most 1 + p_max_detour times as long as that for aversion 0, it takes the route with the highest aversion that does not exceed the requested aversion. If p_max_detour is null, length is not limited. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.fitting_walks(core.found_walk[], float8[], float8) to saferoute_api;

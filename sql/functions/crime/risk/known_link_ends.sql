create or replace function core.known_link_ends(p_city_id integer, p_x integer, p_y integer, p_side_m float8, p_near_m float8)
returns table (
    near_x integer, near_y integer, all_density float8, street_density float8, length_m float8, all_sum float8, street_sum float8
)
language plpgsql stable parallel safe security invoker rows 20
set search_path = core, public, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
set max_parallel_workers_per_gather = 0
set jit = off
as $$
begin
    return query
    select
        floor(p.at[0] / p_near_m)::integer, floor(p.at[1] / p_near_m)::integer, max(l.all_density), max(l.street_density),
        sum(l.length_m), sum(l.length_m * l.all_density), sum(l.length_m * l.street_density)
    from core.road_links as l cross join lateral (values (l.source_at), (l.target_at)) as p (at)
    where l.bounds && box(point(p_x * p_side_m, p_y * p_side_m), point((p_x + 1) * p_side_m, (p_y + 1) * p_side_m))
        -- Adding 0 rules out the index of cities, which looks selective for a city that has no statistics yet.
        and l.city_id + 0 = p_city_id and l.all_density is not null
        and floor(p.at[0] / p_side_m) = p_x and floor(p.at[1] / p_side_m) = p_y
    group by 1, 2;
end
$$;

comment on function core.known_link_ends(integer, integer, integer, float8, float8) is
'Summarises the links with crime data that end in the grid square (p_x, p_y) of p_side_m metres. For each square of p_near_m metres in it, returns their highest densities, their length, and the sums of length times density.';

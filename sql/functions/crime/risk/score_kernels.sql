create or replace function core.score_kernels(
    p_city_id integer, p_cells bigint[], p_weights float8[], p_later_cells bigint[]
) returns table (kernel_m float8, crimes float8, log_score float8, mean_rank float8, top_tenth_share float8)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
set jit = off
set work_mem = '64MB'
as $$
begin
    return query
    with sampled_streets as (
        select c.cell, m.metres
        from (
            select e.cell, hashint8(e.cell) as turn from core.cell_edges as e where e.city_id = p_city_id order by turn
        ) as c
        cross join lateral core.covered_metres(p_city_id, c.cell) as m
        order by c.turn
        limit 3000
    ),

    -- A later crime is shared among the streets within 50 m. Police place crimes at a few addresses, and scoring those
    -- points alone would reward a kernel for knowing the addresses.
    attacked_streets as (
        select c.cell + k.step as cell, m.metres / sum(m.metres) over (partition by c.n) as crimes
        from unnest(p_later_cells) with ordinality as c (cell, n)
        cross join core.kernel(60, 25, 25) as k
        cross join lateral core.covered_metres(p_city_id, c.cell + k.step) as m
    ),

    streets as materialized (
        select
            coalesce(s.cell, a.cell) as cell,
            coalesce(max(s.metres) / sum(max(s.metres)) over (), 0) as length_share,
            coalesce(sum(a.crimes), 0) as crimes
        from sampled_streets as s full join attacked_streets as a on s.cell = a.cell
        group by coalesce(s.cell, a.cell)
    ),

    kernels as materialized (
        select w.kernel_m, k.step, sum(l.share * k.share) as share
        from unnest('{90,175,300}'::float8[]) as w (kernel_m)
        cross join lateral core.kernel_layers(w.kernel_m) as l
        cross join lateral core.kernel(l.width_m, 25, 25) as k
        group by w.kernel_m, k.step
    ),

    -- Each street keeps its own cell even without a crime there, so that its density is 0 instead of missing.
    nearby as materialized (
        select s.cell, k.step, coalesce(c.weight, 0) as weight
        from streets as s
        cross join (select distinct x.step from kernels as x) as k
        left join unnest(p_cells, p_weights) as c (cell, weight) on c.cell = s.cell + k.step
        where c.cell is not null or k.step = 0
    ),

    densities as (
        select k.kernel_m, n.cell, sum(n.weight * k.share) as density
        from nearby as n inner join kernels as k on n.step = k.step
        group by k.kernel_m, n.cell
    ),

    ranked as (
        select
            d.kernel_m, s.crimes,
            d.density / nullif(sum(s.length_share * d.density) over (partition by d.kernel_m), 0) as times_mean,
            sum(s.length_share) over (partition by d.kernel_m order by d.density)
            - sum(s.length_share) over (partition by d.kernel_m, d.density) / 2 as share_below
        from densities as d inner join streets as s on d.cell = s.cell
    )

    -- The 5 % of a uniform map keep one crime on a street without any past crime from scoring minus infinity.
    select
        r.kernel_m, sum(r.crimes),
        sum(r.crimes * ln(0.05 + 0.95 * r.times_mean)) / sum(r.crimes),
        sum(r.crimes * r.share_below) / sum(r.crimes),
        sum(r.crimes * (r.share_below > 0.9)::integer) / sum(r.crimes)
    from ranked as r
    where r.crimes > 0
    group by r.kernel_m;
end
$$;

comment on function core.score_kernels(integer, bigint[], float8[], bigint[]) is
'Scores how well past crimes, with p_weights in the 50 m cells p_cells, predict later crimes, for each kernel width. '
'crimes counts the later ones near covered streets. log_score is their mean log-likelihood against a uniform map, and '
'mean_rank is the mean share of street length that was less risky than their place, which is 0.5 by chance.';

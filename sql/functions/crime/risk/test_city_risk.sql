create or replace function core.test_city_risk(p_city_id integer) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
set work_mem = '64MB'
as $$
declare
    v_least_crimes constant integer := 50;
    v_most_scored constant integer := 1000;
    v_last_kernel_m float8;
begin
    delete from core.risk_tests as t where t.city_id = p_city_id returning t.kernel_m into v_last_kernel_m;
    with crimes as materialized (
        select st_x(w.place) as x, st_y(w.place) as y, w.square_m, w.last_day, w.is_street_violence, w.crimes, w.weight
        from core.weigh_crimes(p_city_id, null) as w
        where not w.is_by_people
    ),

    -- The sum cancels the changes that are still pending. A coarse attack gets an arbitrary place in its square. At the
    -- square's middle, it would seem to be predicted by the earlier crimes that are shown there.
    attacks as materialized (
        select
            a.last_day,
            core.grid_cell(
                a.x + a.square_m * (get_byte(dice, 0) / 255.0 - 0.5),
                a.y + a.square_m * (get_byte(dice, 1) / 255.0 - 0.5), 50
            ) as cell
        from (
            select c.x, c.y, c.square_m, c.last_day, sum(c.crimes) as crimes from crimes as c where c.is_street_violence
            group by c.x, c.y, c.square_m, c.last_day
        ) as a
        cross join lateral generate_series(1, a.crimes) as nth
        cross join lateral decode(
            md5(concat_ws(' ', a.x::integer, a.y::integer, a.last_day - '2000-01-01', nth)), 'hex'
        ) as dice
    ),

    held as materialized (
        select core.held_back_days(array_agg(a.last_day)) as days from attacks as a
        having count(*) >= 2 * v_least_crimes
    ),

    later as (
        select count(*) as crimes, array_agg(a.cell order by md5(concat(a.cell, a.last_day - '2000-01-01'))) as cells
        from attacks as a
        where a.last_day <@ (select h.days from held as h)
    ),

    earlier as (
        select
            core.grid_cell(s.x + p.east_m, s.y + p.north_m, 50) as cell, s.is_street_violence,
            s.weight * p.share as weight
        from (
            select c.x, c.y, c.square_m, c.is_street_violence, sum(c.weight) as weight
            from crimes as c
            where c.last_day < (select lower(h.days) from held as h)
            group by c.x, c.y, c.square_m, c.is_street_violence
            having sum(c.crimes) > 0
        ) as s
        cross join lateral core.square_points(s.square_m) as p
    ),

    -- All crime and street violence each make half of the map, as in core.density_scales.
    past as materialized (
        select c.cell, sum(c.weight) / sum(sum(c.weight)) over () + coalesce(
            sum(c.weight) filter (where c.is_street_violence)
            / nullif(sum(sum(c.weight) filter (where c.is_street_violence)) over (), 0), 0
        ) as weight
        from earlier as c
        group by c.cell
    ),

    -- Random ranks have a variance of 1/12. The map must beat them by three standard errors, and by a useful margin.
    best as (
        select
            h.days, s.kernel_m, s.top_tenth_share,
            s.mean_rank > 0.5 + greatest(0.05, 3 / sqrt(12 * s.crimes)) as predicts
        from held as h
        cross join later as l
        cross join (select array_agg(x.cell) as cells, array_agg(x.weight) as weights from past as x) as p
        cross join lateral core.score_kernels(p_city_id, p.cells, p.weights, l.cells[:v_most_scored]) as s
        where least(round(s.crimes), (select count(*) from attacks) - l.crimes) >= v_least_crimes
        -- The present kernel gets a head start, so that a near tie does not change the map at every rebuild.
        order by s.log_score + case s.kernel_m when v_last_kernel_m then 0.03 else 0 end desc, s.kernel_m desc
        limit 1
    )

    insert into core.risk_tests (city_id, verdict, held_back, top_tenth_share, kernel_m, street_weight)
    select
        p_city_id, case b.predicts when true then 'predicts' when false then 'chance' else 'too few crimes' end,
        b.days, b.top_tenth_share, case when b.predicts then b.kernel_m end, coalesce(w.weight, 0)
    from (select sum(c.weight) as weight from crimes as c where c.is_street_violence) as w
    left join best as b on true;
end
$$;

comment on function core.test_city_risk(integer) is
'Holds back a city''s newest crimes, scores maps of the older ones against their street violence, and stores the best '
'result in core.risk_tests. This can change the kernel, so only core.rebuild_city_risk may call it.';

create or replace function core.add_crimes(p_city_id integer, p_change_ids bigint[]) returns bigint[]
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set work_mem = '64MB'
set random_page_cost = 1.1
as $$
declare
    v_scales constant record := core.density_scales(p_city_id);
    v_tolerance constant float8 := core.risk_tolerance()
        * (select r.reference_density from core.city_risk as r where r.city_id = p_city_id);
    v_kernel_m constant float8 := (select t.kernel_m from core.risk_tests as t where t.city_id = p_city_id);
    v_edge_ids bigint[];
begin
    -- This function lowers random_page_cost so that this query uses index scans. 100 crimes affect only 3,000 of
    -- 170,000 cells, but at the default of 4 the planner reads all cells, which takes 50 ms of the total of 130 ms.
    with weighed as materialized (
        select * from core.weigh_crimes(p_city_id, p_change_ids)
    ),
    tallied as (
        update core.city_risk as r
        set added_weight = r.added_weight
            + (select coalesce(sum(abs(w.weight)), 0) from weighed as w where not w.is_by_people)
        where r.city_id = p_city_id
    ),
    by_hour as (
        insert into core.hour_weights as h (city_id, is_street_violence, week_hour, crimes, weight, squared_weight)
        select p_city_id, w.is_street_violence, w.week_hour, sum(w.crimes), sum(w.weight), sum(w.crimes * w.weight ^ 2)
        from weighed as w
        where not w.is_by_people
        group by w.is_street_violence, w.week_hour
        on conflict (city_id, is_street_violence, week_hour) do update set
            crimes = h.crimes + excluded.crimes,
            weight = h.weight + excluded.weight,
            squared_weight = h.squared_weight + excluded.squared_weight
    ),
    by_part as (
        insert into core.part_weights as p (
            city_id, neighbourhood, week_part, crimes, weight, squared_weight, added_weight
        )
        select
            p_city_id, coalesce(n.neighbourhood, 0), core.week_part(w.week_hour),
            sum(w.crimes), sum(w.weight), sum(w.crimes * w.weight ^ 2), sum(abs(w.weight))
        from weighed as w
        left join core.neighbourhoods as n on n.city_id = p_city_id and n.square = core.grid_cell(st_x(w.place), st_y(w.place), 1500)
        where w.is_street_violence and not w.is_by_people
        group by 2, 3
        on conflict (city_id, neighbourhood, week_part) do update set
            crimes = p.crimes + excluded.crimes,
            weight = p.weight + excluded.weight,
            squared_weight = p.squared_weight + excluded.squared_weight,
            added_weight = p.added_weight + excluded.added_weight
    ),
    -- A coarse crime is spread over its whole square, or the square's middle would become a false hot spot. Sum each
    -- square first, because a large one has 400 points.
    points as (
        select st_x(w.place) as x, st_y(w.place) as y, w.is_by_people, w.is_street_violence, w.weight
        from weighed as w
        where w.square_m = 0
        union all
        select s.x + p.east_m, s.y + p.north_m, s.is_by_people, s.is_street_violence, s.weight * p.share
        from (
            select st_x(w.place) as x, st_y(w.place) as y, w.square_m, w.is_by_people, w.is_street_violence, sum(w.weight) as weight
            from weighed as w
            where w.square_m > 0
            group by 1, 2, 3, 4, 5
        ) as s
        cross join lateral core.square_points(s.square_m) as p
    ),
    binned as materialized (
        select
            b.width_m, b.is_by_people, b.all_weight, b.street_weight, core.grid_cell(b.x, b.y, 50) as cell,
            b.x - 50 * floor(b.x / 50) as x_m, b.y - 50 * floor(b.y / 50) as y_m,
            dense_rank() over (order by b.width_m, b.x - 50 * floor(b.x / 50), b.y - 50 * floor(b.y / 50)) as shape
        from (
            select
                l.width_m, w.is_by_people,
                (floor(w.x / l.bin_m) + 0.5) * l.bin_m as x,
                (floor(w.y / l.bin_m) + 0.5) * l.bin_m as y,
                sum(l.share * w.weight) as all_weight,
                coalesce(sum(l.share * w.weight) filter (where w.is_street_violence), 0) as street_weight
            from points as w
            cross join core.kernel_layers(v_kernel_m) as l
            group by 1, 2, 3, 4
        ) as b
    ),
    -- Bins that lie alike in their cells share a kernel. They are joined by one number, because with three conditions
    -- the planner expects two rows, and sorts millions instead of hashing them.
    kernels as materialized (
        select b.shape, k.step, k.share
        from (select distinct x.shape, x.width_m, x.x_m, x.y_m from binned as x) as b
        cross join lateral core.kernel(b.width_m, b.x_m, b.y_m) as k
    ),
    -- Defer nothing if 1 % or more of either weight changes, because the scale of the risk may then change too.
    change as (
        select coalesce(
            v_tolerance is not null
            and coalesce(sum(abs(w.weight)), 0) < 0.01 * v_scales.all_weight
            and coalesce(sum(abs(w.weight)) filter (where w.is_street_violence) < 0.01 * v_scales.street_weight, true),
            false
        ) as is_small
        from weighed as w
        where not w.is_by_people
    ),
    -- An edge's density is a weighted mean over its cells, so it lags by no more than they do.
    spread as materialized (
        select
            u.cell, u.is_by_people, sum(u.all_density) as all_density, sum(u.street_density) as street_density,
            bool_or(u.is_new) as is_new, max(u.row_id) as row_id,
            u.is_by_people or not (select c.is_small from change as c)
            or abs(sum(u.all_density)) * v_scales.all_scale + abs(sum(u.street_density)) * v_scales.street_scale > v_tolerance as is_due
        from (
            select b.cell + k.step, b.is_by_people, b.all_weight * k.share, b.street_weight * k.share, true, null::tid
            from binned as b inner join kernels as k on k.shape = b.shape
            union all
            select d.cell, false, d.all_density, d.street_density, false, d.ctid
            from core.deferred_densities as d
            where d.city_id = p_city_id
        ) as u (cell, is_by_people, all_density, street_density, is_new, row_id)
        group by 1, 2
    ),
    deferred as (
        insert into core.deferred_densities (city_id, cell, all_density, street_density)
        select p_city_id, s.cell, s.all_density, s.street_density
        from spread as s
        where s.is_new and not s.is_due
        order by s.cell
        on conflict (city_id, cell) do update set all_density = excluded.all_density, street_density = excluded.street_density
    ),
    -- Delete by ctid, because a join could take quadratic time for a city that has no statistics yet.
    released as (
        delete from core.deferred_densities as d
        where d.ctid = any(array(select s.row_id from spread as s where s.is_due and s.row_id is not null))
    ),
    by_edge as (
        select
            s.edge_id,
            coalesce(sum(s.share * d.all_density) filter (where not d.is_by_people), 0) as all_density,
            coalesce(sum(s.share * d.street_density) filter (where not d.is_by_people), 0) as street_density,
            coalesce(sum(s.share * d.all_density) filter (where d.is_by_people), 0) as people_all_density,
            coalesce(sum(s.share * d.street_density) filter (where d.is_by_people), 0) as people_street_density
        from spread as d
        inner join core.cell_edges as c on c.city_id = p_city_id and c.cell = d.cell
        cross join lateral unnest(c.edge_ids, c.shares) as s (edge_id, share)
        where d.is_due
        group by 1
        -- Update in strips of four cells (see core.grid_cell), so that nearby edges stay on the same pages.
        order by min(d.cell) >> 22, min(d.cell) & 1048575
    ),
    changed as (
        update core.edge_risk as e
        set
            all_density = e.all_density + b.all_density,
            street_density = e.street_density + b.street_density,
            people_all_density = e.people_all_density + b.people_all_density,
            people_street_density = e.people_street_density + b.people_street_density
        from by_edge as b
        where e.edge_id = b.edge_id
        returning e.edge_id
    )
    select array_agg(c.edge_id) into v_edge_ids from changed as c;

    -- Delete rows that have become empty. Test the integer count, because subtracting weights leaves a rounding error
    -- instead of 0.
    delete from core.hour_weights as h where h.city_id = p_city_id and h.crimes = 0;
    delete from core.part_weights as p where p.city_id = p_city_id and p.crimes = 0;
    return coalesce(v_edge_ids, '{}');
end
$$;

comment on function core.add_crimes(integer, bigint[]) is
'Add the crimes that core.weigh_crimes returns to a city''s running risk sums. There are three kinds of sum: crime weights by hour, crime weights by neighbourhood and part of the week, and a crime density for each street edge. core.kernel spreads each crime over the edges near it. Small changes wait in core.deferred_densities. Returns the edges that changed. Incidents reported by users have separate densities and do not enter the other sums.';

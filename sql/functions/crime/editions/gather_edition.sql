create or replace function core.gather_edition(p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    -- Rounding to three decimals moves a crime out of its side's area by less than this.
    v_near_degrees constant float8 := 0.001;
begin
    with crimes as materialized (
        select * from core.pair_edition(p_load)
    ),

    -- Describe each side, for the crimes of the other one. A null among the days or hours fits any.
    opposites as (
        select
            c.source, case c.side when 'file' then 'stored' else 'file' end as seen_from,
            st_convexhull(st_collect(c.geom)) as area,
            array_agg(distinct c.category) as categories,
            array_agg(distinct c.name) as names,
            array_agg(distinct case when c.time_precision <> 'month' then c.local_time::date end) as days,
            array_agg(distinct case when c.time_precision = 'exact' then date_part('hour', c.local_time) end) as hours
        from crimes as c
        where c.side <> 'both' and c.is_inside
        group by c.source, c.side
    )

    insert into core.edition_crimes (
        source, source_id, side, local_time, name, is_inside, evidence, is_paired_by_kind, is_retimed, is_near,
        is_alike, is_timely
    )
    select
        c.source, c.source_id, c.side, c.local_time, c.name, c.is_inside, c.evidence, c.is_paired_by_kind,
        c.is_retimed, n.is_near,
        -- Files of one category, such as THEFT and LARCENY, are told apart by their names.
        n.is_near and (c.name = any(o.names) or c.category = any(o.categories) and cardinality(o.categories) > 1),
        case c.time_precision
            when 'month' then true
            when 'day' then c.local_time::date = any(o.days)
            else c.local_time::date = any(o.days) and date_part('hour', c.local_time) = any(o.hours)
        end
    from crimes as c
    left join opposites as o on c.source = o.source and c.side = o.seen_from
    cross join lateral st_dwithin(o.area, c.geom, v_near_degrees) as n (is_near);
end
$$;

comment on function core.gather_edition(core.crime_loads) is
'Fills core.edition_crimes with the result of core.pair_edition, and with how well each crime fits the other side.';

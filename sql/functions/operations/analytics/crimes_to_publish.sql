create or replace function core.crimes_to_publish(p_city core.cities, p_days tsmultirange)
returns table (
    occurred_at timestamptz, local_time timestamp, period_start timestamptz, geom geometry, category text,
    time_precision text, nth bigint
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
as $$
declare
    v_zone constant text := p_city.time_zone;
    -- In some time zones, midnight comes twice when the clocks go back, and PostgreSQL chooses the second.
    v_since constant timestamptz := (lower(p_days) - interval '1 s') at time zone v_zone;
    v_until constant timestamptz := upper(p_days) at time zone v_zone;
    v_reach constant geometry := core.public_reach(p_city);
    v_box constant geometry := (core.stored_crime_bounds(v_reach, v_until, v_zone)).box;
    v_cells constant text[] := core.geohash_cover(v_box, 5, 4096);
    v_neighbours constant geometry[] := array(
        select core.public_reach(c) from core.cities as c
        where c.city_id <> p_city.city_id and core.public_reach(c) && v_reach
    );
    v_starts constant timestamptz[] := array(
        select p.lower_bound from core.published_periods as p order by p.lower_bound
    );
begin
    return query
    with shown as materialized (
        select
            s.occurred_at, s.occurred_at at time zone v_zone as local_time,
            v_starts[width_bucket(d.occurred_at, v_starts)] as period_start, s.geom, d.category, s.time_precision
        from core.crime_data as d
        cross join lateral core.shown_crime(
            d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision, v_zone
        ) as s
        where d.occurred_at >= v_since and d.occurred_at < v_until and (v_cells is null or d.cell = any(v_cells))
            -- Other cities may share these leaves, and the spatial index skips their crimes.
            and d.geom && v_box
            and p_days @> (d.occurred_at at time zone v_zone) and d.source <> 'people' and not s.is_hidden
    )

    select
        s.*,
        row_number() over (
            partition by s.local_time
            order by s.geom, s.category collate "C", s.time_precision collate "C", s.occurred_at, s.period_start
        ) as nth
    from shown as s
    where s.geom && v_reach and (
        not s.geom && any(v_neighbours) or p_city.city_id = (select c.city_id from core.city_of_place(s.geom) as c)
    );
end
$$;

comment on function core.crimes_to_publish(core.cities, tsmultirange) is
'Returns a city''s police-reported crimes of some local days (core.days_to_publish), as core.shown_crime shows them. '
'core.city_of_place decides to which city a crime belongs.';

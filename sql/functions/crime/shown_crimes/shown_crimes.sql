create or replace function core.shown_crimes(
    p_city core.cities, p_box geometry, p_since timestamptz, p_until timestamptz, p_people_until timestamptz
) returns table (reported_by text, category text, geom geometry, occurred_at timestamptz, time_precision text)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_is_published constant boolean := ops.is_published(p_city, p_box);
    -- These bounds on the stored values are too wide on purpose. Only the coarsened values decide what is returned.
    v_wide constant record := core.stored_crime_bounds(p_box, p_people_until, p_city.time_zone);
    v_cells constant text[] := core.geohash_cover(v_wide.box);
    v_police_until timestamptz;
    v_reported timestamptz[];
begin
    if v_is_published then
        -- That table is coarsened already, and has no partitions, so this plan is kept.
        return query
        select 'police' as reported_by, p.category, p.geom, p.occurred_at, p.time_precision
        from core.analysts_crimes as p
        -- IS TRUE keeps the planner from the index of times, which has the crimes of all cities.
        where p.geom && p_box and (p.occurred_at >= p_since and p.occurred_at < p_until) is true;
    else
        v_police_until := (core.stored_crime_bounds(p_box, p_until, p_city.time_zone)).until;
    end if;

    -- With the exact times of people's reports, the next query opens only the months that have one.
    select array_agg(k.occurred_at) into v_reported
    from core.crime_key as k
    where k.source = 'people' and k.cell = any(v_cells) and k.published_at >= p_since and k.published_at < v_wide.until;
    if v_is_published and v_reported is null then
        return;
    end if;
    return query
    select
        case d.source when 'people' then 'people' else 'police' end as reported_by,
        d.category, s.geom, s.occurred_at, s.time_precision
    from core.stored_crimes(v_wide.box, v_cells, p_since, v_police_until, v_reported) as d
    cross join lateral core.shown_crime(
        d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision, p_city.time_zone
    ) as s
    where not s.is_hidden and s.geom && p_box and s.occurred_at >= p_since
        and s.occurred_at < case d.source when 'people' then p_people_until else p_until end;
end
$$;

comment on function core.shown_crimes(core.cities, geometry, timestamptz, timestamptz, timestamptz) is
'Returns the crimes that core.shown_crime shows in a box (EPSG:4326) from p_since on: the police''s before p_until, '
'and people''s reports before p_people_until, which must not be earlier.';
grant execute on function core.shown_crimes(core.cities, geometry, timestamptz, timestamptz, timestamptz)
to saferoute_api;

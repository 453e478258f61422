create or replace function core.weigh_crimes(p_city_id integer, p_change_ids bigint[])
returns table (
    place geometry, week_hour integer, is_street_violence boolean, is_by_people boolean, crimes integer, weight float8,
    last_day date, is_coarsened boolean
)
language plpgsql stable security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
as $$
declare
    v_city core.cities;
    v_area geometry;
begin
    select c.* into strict v_city from core.cities as c where c.city_id = p_city_id;
    v_area := core.risk_area(v_city);
    -- This function must be STABLE, so that core.crime_data and core.crime_changes are read in the caller's snapshot. A
    -- concurrent change is then visible in both tables or in neither.
    return query
    select
        st_transform(w.geom, v_city.utm_srid),
        case when core.has_hour(w.time_precision, w.occurred_at) then core.week_hour(w.occurred_at, v_city.time_zone) else 0 end,
        k.is_street_violence,
        w.is_by_people,
        w.sign,
        w.sign * core.crime_weight(k.severity, w.occurred_at),
        (w.occurred_at at time zone v_city.time_zone
            + case w.time_precision when 'month' then interval '1 month -1 day' else '0' end)::date,
        coalesce(l.level <> 'exact', false)
    from core.signed_crimes(v_area, p_change_ids) as w
    inner join core.crime_categories as k on k.category = w.category
    left join lateral core.precision_level(w.source, w.category, w.published_category) as l on true;
end
$$;

comment on function core.weigh_crimes(integer, bigint[]) is
'Returns the crimes that affect a city''s streets. Each row has the position in metres of the city''s UTM zone, the core.week_hour (0 if only the day or month is known), the column "crimes" (1 to add the crime or -1 to subtract it), and the weight with the same sign. last_day is its local date, or the end of its month if only that is known. is_coarsened says whether core.precision_level hides its exact place. See core.signed_crimes for p_change_ids.';

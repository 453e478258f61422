create or replace function core.weigh_crimes(p_city_id integer, p_change_ids bigint[])
returns table (
    place geometry, square_m integer, week_hour integer, is_street_violence boolean, is_by_people boolean,
    crimes integer, weight float8, last_day date
)
language plpgsql stable security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
as $$
declare
    v_city core.cities;
    v_area geometry;
    v_catchment geometry;
begin
    select c.* into strict v_city from core.cities as c where c.city_id = p_city_id;
    v_area := core.risk_area(v_city);
    v_catchment := core.risk_catchment(v_city);
    -- This function must be STABLE, so that core.crime_data and core.crime_changes are read in the caller's snapshot. A
    -- concurrent change is then visible in both tables or in neither.
    return query
    with shown as (
        select
            c.sign, c.category, c.is_by_people, s.geom, s.square_m, s.time_precision,
            -- An exact crime keeps the hour that was estimated from its published shift.
            case s.square_m when 0 then c.occurred_at else s.occurred_at end as occurred_at
        from core.signed_crimes(v_catchment, p_change_ids) as c
        cross join lateral core.shown_crime(
            c.source, c.category, c.published_category, c.geom, c.occurred_at, c.time_precision, v_city.time_zone,
            p_is_for_risk => true
        ) as s
        where not s.is_hidden
        offset 0 -- noqa: AM09
    )

    select
        st_transform(w.geom, v_city.utm_srid) as place,
        w.square_m,
        case
            when core.has_hour(w.time_precision, w.occurred_at) then core.week_hour(w.occurred_at, v_city.time_zone)
            else 0
        end as week_hour,
        k.is_street_violence,
        w.is_by_people,
        w.sign,
        w.sign * core.crime_weight(k.severity, w.occurred_at) as weight,
        (
            w.occurred_at at time zone v_city.time_zone
            + case w.time_precision when 'month' then interval '1 month -1 day' else '0' end
        )::date as last_day
    from shown as w
    inner join core.crime_categories as k on w.category = k.category
    -- The shown place decides, or the risk would tell on which side of the area's edge a crime lies.
    where w.geom && v_area or (w.square_m > 0 and core.expand_metres(w.geom, w.square_m / 2) && v_area);
end
$$;

comment on function core.weigh_crimes(integer, bigint[]) is
'Returns the crimes that affect a city''s streets, at the places and times of core.shown_crime. Risk is public, so it '
'must read crimes in no other way. place is in metres of the city''s UTM zone, and is the middle of a square of '
'square_m. week_hour is 0 if only the day or month is shown. "crimes" is 1 to add the crime or -1 to subtract it, and '
'the weight has the same sign. last_day is the local date, or the end of the month if only that is shown. See '
'core.signed_crimes for p_change_ids.';

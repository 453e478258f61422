create or replace function core.count_recent_crimes(
    p_city_id integer, p_change_ids bigint[], p_period tstzrange, p_sign integer
) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_custom_plan
set jit = off
as $$
declare
    v_city constant core.cities := (select c from core.cities as c where c.city_id = p_city_id);
    v_area constant geometry := core.risk_area(v_city);
    v_stored_until constant timestamptz := (core.stored_crime_bounds(v_area, upper(p_period) + interval '1 second', v_city.time_zone)).until;
begin
    insert into core.recent_crimes as r (city_id, band, x_m, y_m, category, is_by_people, crimes)
    select p_city_id, floor(st_y(p.place) / core.band_metres()), st_x(p.place), st_y(p.place), p.category, p.is_by_people, p_sign * sum(p.sign)
    from (
        select st_transform(s.geom, v_city.utm_srid) as place, c.category, c.is_by_people, c.sign
        from core.signed_crimes(v_area, p_change_ids) as c
        -- Use the coarsened positions of core.shown_crime. With the exact positions, a caller could locate a sensitive
        -- crime by comparing the crime counts of many short walks.
        cross join lateral core.shown_crime(
            c.source, c.category, c.published_category, c.geom, c.occurred_at, c.time_precision, v_city.time_zone
        ) as s
        -- The condition on the stored time (c.occurred_at) is there only so that the planner can prune partitions.
        -- It excludes no crime whose coarsened time (s.occurred_at) is in the period.
        where c.occurred_at between lower(p_period) and v_stored_until and s.occurred_at <@ p_period and not s.is_hidden
        offset 0 -- OFFSET 0 keeps the planner from running st_transform three times for each position.
    ) as p
    group by 2, 3, 4, 5, 6
    having sum(p.sign) <> 0
    -- Insert in map order, so that nearby crimes share disk pages.
    order by 2, 3
    on conflict (city_id, band, x_m, y_m, category, is_by_people) do update set crimes = r.crimes + excluded.crimes;
    delete from core.recent_crimes as r where r.city_id = p_city_id and r.crimes = 0;
end
$$;

comment on function core.count_recent_crimes(integer, bigint[], tstzrange, integer) is
'Add crimes to a city''s counts in core.recent_crimes, or subtract them if p_sign is -1. It takes the crimes of core.signed_crimes that occurred in p_period, at the coarsened positions and times of core.shown_crime.';

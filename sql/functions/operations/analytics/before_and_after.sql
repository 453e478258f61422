create or replace function analytics.before_and_after(
    area geometry, control geometry, changed_on date, months integer default 12, categories text[] default null,
    out area_before bigint, out area_after bigint, out control_before bigint, out control_after bigint,
    out change bigint, out low bigint, out high bigint, out warning text
)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_area constant geometry := core.as_area(area, 'area');
    v_control constant geometry := core.as_area(control, 'control area');
    v_zone constant text := (select c.time_zone from core.cities as c order by st_distance(c.walkable_bounds, v_area), c.city_id limit 1);
    v_starts timestamptz[];
    v_period tstzrange;
    v_known record;
    v_lacking text;
    v_scatter float8;
    v_has_month_only boolean;
    v_margin float8;
begin
    if changed_on is null or (months between 2 and 120) is not true then
        raise exception using errcode = 'invalid_parameter_value', message = 'changed_on must be a date, and months must be from 2 to 120';
    elsif st_area(st_intersection(v_area, v_control)) > 0.01 * least(st_area(v_area), st_area(v_control)) then
        raise exception using errcode = 'invalid_parameter_value', message = 'The area and the control area overlap',
            hint = 'Cut the one out of the other with st_difference.';
    end if;
    v_starts := array(select (changed_on + n * interval '1 month') at time zone v_zone from generate_series(-months, months) as n);
    v_period := tstzrange(v_starts[1], v_starts[2 * months + 1]);
    v_known := core.shown_categories(core.require_coverage(v_area, 'area', v_period) || core.require_coverage(v_control, 'control area', v_period));
    v_lacking := (select string_agg(quote_nullable(k.name), ', ') from unnest(categories) as k (name) where (k.name = any(v_known.shown)) is not true);
    if v_lacking is not null or categories = '{}' then
        raise exception using errcode = 'invalid_parameter_value', message = format('There are no public data of the category %s here', coalesce(v_lacking, '{}')),
            hint = 'Choose from: ' || (select string_agg(distinct k.name, ', ') from unnest(v_known.shown) as k (name));
    end if;

    with crimes as materialized (
        select a.is_control, width_bucket(p.occurred_at, v_starts) as nth, p.time_precision
        from (values (false, v_area), (true, v_control)) as a (is_control, geom)
        inner join core.analysts_crimes as p on st_intersects(a.geom, p.geom)
        where p.occurred_at >= lower(v_period) and p.occurred_at < upper(v_period)
            and (categories is null or p.category = any(categories))
    ),
    monthly as (
        select m.nth > months as is_after, count(*) filter (where not k.is_control) as in_area, count(*) filter (where k.is_control) as in_control
        from generate_series(1, 2 * months) as m (nth) left join crimes as k on k.nth = m.nth
        group by m.nth
    ),
    halves as (
        select m.is_after, sum(m.in_area) as in_area, sum(m.in_control) as in_control, var_samp(m.in_area - m.in_control) as variance
        from monthly as m
        group by m.is_after
    )
    select b.in_area, a.in_area, b.in_control, a.in_control, months * (b.variance + a.variance),
        exists (select from crimes as k where k.time_precision = 'month')
    into area_before, area_after, control_before, control_after, v_scatter, v_has_month_only
    from halves as b, halves as a
    where not b.is_after and a.is_after;

    change := (area_after - area_before) - (control_after - control_before);
    v_margin := core.margin_of_change(area_before + area_after + control_before + control_after, v_scatter, months);
    low := floor(change - v_margin);
    high := ceil(change + v_margin);
    warning := nullif(concat_ws(
        ' ',
        (
            select string_agg(format(
                'The data cover %s %% of the %s, on %s of %s days.', round(100 * c.covered_share), a.name, c.covered_days, c.days
            ), ' ')
            from (values ('area', v_area), ('control area', v_control)) as a (name, geom)
            cross join lateral core.area_coverage(a.geom, (lower(v_period) at time zone v_zone)::date, (upper(v_period) at time zone v_zone)::date) as c
            where c.covered_share < 1 or c.covered_days < c.days
        ),
        case when least(area_before, control_before) < 25 then 'There are too few crimes for the interval to be reliable.' end,
        case when greatest(area_before, control_before) > 1.5 * least(area_before, control_before)
            then 'The areas had very different numbers of crimes, so a general trend looks like an effect.' end,
        case when v_has_month_only and extract(day from changed_on) <> 1
            then 'Some crimes have only a month, so those of the month of the change count as before it.' end
    ), '');
end
$$;

comment on function analytics.before_and_after(geometry, geometry, date, integer, text[]) is
'Compares an area with a control area in equal periods before and after a date. `change` is how many more crimes the area had afterwards than the control area suggests, with its 95 % interval from `low` to `high`. It is the weighted displacement difference of Wheeler and Ratcliffe (2018), and counts the rows of the view crimes.';
grant execute on function analytics.before_and_after(geometry, geometry, date, integer, text[]) to analyst;

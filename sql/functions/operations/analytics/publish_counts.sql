create or replace function core.publish_counts(p_counted_since timestamptz) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
begin
    perform core.count_alerts();
    -- Store a row for empty groups too. Otherwise the number of rows that a query reads would reveal in which groups
    -- somebody walked.
    insert into core.people_groups (cell, period, week_part, people)
    select c.cell, d.period, w.week_part, 0
    from core.group_draws as d cross join core.city_cells as c cross join analytics.week_parts() as w
    where not d.is_of_hours
        and not exists (
            select from core.people_groups as g
            where g.cell = c.cell and g.period = d.period and g.week_part = w.week_part
        )
    union all
    select '', h, 0, 0
    from core.group_draws as d
    cross join lateral generate_series(d.period, d.period + interval '23 hours', interval '1 hour') as h
    where d.is_of_hours
        and not exists (select from core.people_groups as g where g.cell = '' and g.period = h and g.week_part = 0);
    -- Draw new seeds for the random rounding of every month whose figures can still change. Positions can arrive up to
    -- 30 days late, so that includes the last 31 days. If only the changed figures got new seeds, analysts could see on
    -- which day somebody walked.
    perform core.redraw_groups(date_trunc('month', least(p_counted_since, now() - interval '31 days'))::date);
end
$$;

comment on function core.publish_counts(timestamptz) is
'Finishes a run of `saferoute refresh-analytics`. Call it after core.count_people, in the same transaction. It computes the alert statistics and adds the empty groups to core.people_groups. It then draws new seeds for the random rounding of published figures, for the month that contains p_counted_since and all later months.';

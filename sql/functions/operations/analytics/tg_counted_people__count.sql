create or replace function core.tg_counted_people__count() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A row that has expired stays in the counts, which are anonymous.
    if current_setting('saferoute.is_expiring', true) = 'on' then
        return null;
    end if;
    insert into core.people_groups as g (cell, period, week_part, people)
    select c.cell, c.period, c.week_part, case tg_op when 'INSERT' then count(*) else -count(*) end
    from changed as c
    group by c.cell, c.period, c.week_part
    order by c.cell, c.period, c.week_part
    on conflict (cell, period, week_part) do update set people = g.people + excluded.people;

    if tg_op = 'INSERT' then
        insert into core.group_draws (is_of_hours, period)
        select distinct c.cell = '', case when c.cell = '' then date_trunc('day', c.period, 'UTC') else c.period end
        from changed as c
        on conflict (is_of_hours, period) do nothing;
    elsif exists (select from changed) then
        perform core.redraw_groups('-infinity');
    end if;
    return null;
end
$$;

comment on function core.tg_counted_people__count() is
'Keeps the counts in core.people_groups in step with core.counted_people. A deletion, which happens when an account is erased, also redraws the random rounding of all figures. An insert does not, because `saferoute refresh-analytics` redraws the rounding once, after all its inserts.';

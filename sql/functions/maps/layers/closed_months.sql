create or replace function core.closed_months(p_closure core.local_features, p_time_zone text)
returns table (month smallint, closed int4multirange)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- These lie beyond all times that core.check_time accepts.
    v_start constant timestamp := coalesce(p_closure.starts_at at time zone p_time_zone, '1999-01-01');
    v_end constant timestamp := coalesce(p_closure.ends_at at time zone p_time_zone, '2101-01-01');
    -- When the clocks go back, the end of a short closure can read earlier than its start.
    v_first constant timestamp := least(v_start, v_end);
    v_last constant timestamp := greatest(v_start, v_end);
    -- A walk is looked up by the month of its departure, which may be on the day before.
    v_first_month constant timestamp := date_trunc('month', v_first - interval '1 day');
    v_week constant int4multirange := (core.weekly_hours(p_closure.closed_hours))[1];
    v_closed int4multirange := int4multirange(int4range(
        floor(extract(epoch from v_first) / 60)::integer, ceil(extract(epoch from v_last) / 60)::integer));
begin
    if v_week is not null and p_closure.ends_at is null and coalesce(p_closure.starts_at <= now(), true) then
        v_closed := v_week;
    elsif v_week is not null then
        return query select d.month, d.closed * v_closed from core.closed_days(v_week, v_first, v_last) as d;
        return;
    end if;
    return query
    select extract(month from m.begins)::smallint, v_closed
    from generate_series(v_first_month, least(v_last, v_first_month + interval '11 months'), '1 month') as m (begins);
end
$$;

comment on function core.closed_months(core.local_features, text) is
'Returns the times of a closure as the columns month and closed of core.road_closures.';

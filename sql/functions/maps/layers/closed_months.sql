create or replace function core.closed_months(p_starts_at timestamptz, p_ends_at timestamptz, p_time_zone text)
returns table (month smallint, closed int4multirange)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- These lie beyond all times that core.check_time accepts.
    v_start constant timestamp := coalesce(p_starts_at at time zone p_time_zone, '1999-01-01');
    v_end constant timestamp := coalesce(p_ends_at at time zone p_time_zone, '2101-01-01');
    -- When the clocks go back, the end of a short closure can read earlier than its start.
    v_first constant timestamp := least(v_start, v_end);
    v_last constant timestamp := greatest(v_start, v_end);
    -- A walk is looked up by the month of its departure, which may be on the day before.
    v_first_month constant timestamp := date_trunc('month', v_first - interval '1 day');
begin
    return query
    select
        extract(month from m.begins)::smallint,
        int4multirange(int4range(
            floor(extract(epoch from v_first) / 60)::integer, ceil(extract(epoch from v_last) / 60)::integer))
    from generate_series(v_first_month, least(v_last, v_first_month + interval '11 months'), '1 month') as m (begins);
end
$$;

comment on function core.closed_months(timestamptz, timestamptz, text) is
'Returns a period as the columns month and closed of core.road_closures. A null start or end leaves it open.';

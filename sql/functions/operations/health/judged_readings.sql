create or replace function core.judged_readings(p_host text)
returns table (
    host text, probe text, subject text, state text, says text, remedy text
)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        r.host, r.probe, f.subject,
        case when a.is_old then 'unknown' else j.state end,
        case
            when a.is_old then format('The last reading is %s old.', core.format_duration(now() - r.read_at))
            else j.says
        end,
        case
            when a.is_old then 'Check that worker-beat runs, with `saferoute status`, and run `saferoute check`.'
            when j.state <> 'green' then f.remedy
        end
    from core.readings as r
    cross join lateral (
        select now() - r.read_at > 3 * coalesce(r.every, (select core.threshold_time('reading_interval_s')))
    ) as a (is_old)
    cross join lateral jsonb_to_recordset(r.findings) as f (
        subject text, level text, text text, remedy text, name text, used numeric, capacity numeric,
        expires_at timestamptz
    )
    cross join lateral (
        select case f.level when 'ok' then 'green' when 'warning' then 'yellow' else 'red' end, f.text
        where f.level is not null
        union all
        select m.state, concat(f.text, m.forecast, case when m.state <> 'green' then '.' end)
        from core.judge_measurement(r.host, f.subject, f.name, f.used, f.capacity, f.expires_at) as m
        where f.level is null
    ) as j (state, says)
    -- A machine without a scheduler, such as an operator's laptop, is no part of the platform.
    where r.host = p_host or r.host in (select s.host from core.readings as s where s.is_scheduled);
end
$$;

comment on function core.judged_readings(text) is
'Judges the readings of the platform''s hosts and of p_host. An old reading is unknown, whatever it said.';

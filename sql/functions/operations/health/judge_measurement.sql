create or replace function core.judge_measurement(
    p_host text, p_subject text, p_name text, p_used numeric, p_capacity numeric, p_expires_at timestamptz
) returns table (state text, forecast text)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kind constant text := case p_subject when 'disks' then 'disk' when 'Redis memory' then 'redis' else p_subject end;
    v_days numeric := extract(epoch from p_expires_at - now()) / 86400;
    v_per_day numeric;
begin
    if v_kind = 'disk' then
        select g.per_day, g.days_left into v_per_day, v_days
        from core.disk_forecast(core.disk_counter(p_host, p_name), p_capacity - p_used) as g;
        forecast := concat(
            ', and grows by ' || pg_size_pretty(round(v_per_day)) || ' a day',
            ', so it will be full in ' || floor(v_days) || ' days'
        );
    end if;
    return query
    select coalesce((
        select l.level
        from (values ('red'), ('yellow')) as l (level)
        inner join ops.thresholds as t on starts_with(t.name, format('%s_%s_', v_kind, l.level))
        where (t.name like '%\_percent' and 100 * p_used >= t.amount * p_capacity)
            or (t.name like '%\_days' and v_days < t.amount)
        order by core.severity(l.level) desc
        limit 1
    ), 'green'), coalesce(forecast, '');
end
$$;

comment on function core.judge_measurement(text, text, text, numeric, numeric, timestamptz) is
'Judges a disk, a Redis node or a certificate by its used share and its days left. The forecast continues its text.';

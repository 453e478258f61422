create or replace function ops.are_readings_due(p_host text) returns boolean
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
-- A problem is read again sooner, so that its repair shows soon.
select not exists (
    select from core.readings as r
    where r.host = p_host and r.probe = 'check' and now() between r.read_at and r.read_at + case
        when exists (select from core.judged_readings(p_host) as j where j.host = p_host and j.state = 'red') then 0.4
        else 1
    end * core.threshold_time('reading_interval_s')
)
$$;

comment on function ops.are_readings_due(text) is
'Returns whether a host''s scheduler should run `saferoute check` now.';
grant execute on function ops.are_readings_due(text) to saferoute_tasks;

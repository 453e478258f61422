create or replace function ops.note_readings(p_host text, p_readings jsonb, p_is_scheduled boolean) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.require_operator();
    -- A failed replica must not block the report of a failure.
    perform set_config('synchronous_commit', 'off', true);
    insert into core.readings as r (host, probe, read_at, every, is_scheduled, findings)
    select p_host, n.probe, now(), n.every_s * interval '1 second', p_is_scheduled, n.findings
    from jsonb_to_recordset(p_readings) as n (probe text, every_s float8, findings jsonb)
    order by n.probe
    on conflict (host, probe) do update set
        read_at = excluded.read_at, every = excluded.every, findings = excluded.findings,
        is_scheduled = r.is_scheduled or excluded.is_scheduled;
end
$$;

comment on function ops.note_readings(text, jsonb, boolean) is
'Records a host''s readings, a list of {probe, every_s, findings}. Each replaces the last one of its probe.';
grant execute on function ops.note_readings(text, jsonb, boolean) to saferoute_tasks;

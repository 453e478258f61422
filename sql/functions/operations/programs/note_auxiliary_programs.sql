create or replace function tasks.note_auxiliary_programs(p_host text, p_manager text, p_runs jsonb) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '2s'
as $$
begin
    -- Write only a change, so that a stop is counted from its first report.
    perform core.admit_program(p_host, r.key, 'auxiliary', p_manager, not r.value::boolean)
    from jsonb_each(p_runs) as r
    left join core.programs as p on p.host = p_host and r.key = p.name
    where p.name is null or (p.is_wanted and not p.is_stopped) <> r.value::boolean;
    -- A failed replica must not block the report of a failure.
    set local synchronous_commit = off;
end
$$;

comment on function tasks.note_auxiliary_programs(text, text, jsonb) is
'Records whether the programs that send no heartbeat run, such as {"gateway": true}. Their host''s scheduler calls it.';
alter function tasks.note_auxiliary_programs(text, text, jsonb) owner to saferoute_tasks;
grant execute on function tasks.note_auxiliary_programs(text, text, jsonb) to worker;

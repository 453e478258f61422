create or replace function tasks.note_heartbeat(
    p_host text, p_name text, p_kind text, p_manager text, p_is_stopped boolean, p_enabled_units text[] default null
) returns float8
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
-- An API process also reads an SOS's WAL position on this connection, so a heartbeat gives way to any lock.
set lock_timeout = '20ms'
as $$
declare
    v_pause constant interval := core.threshold_time('program_silent_red_s') / 3;
begin
    update core.programs as p set
        manager = p_manager, is_stopped = p_is_stopped, heard_at = now(), counted_from = now(),
        is_wanted = p.is_wanted or not p_is_stopped
    where p.host = p_host and p.name = p_name and not p.is_stopped and p.heard_at between now() - 2 * v_pause and now();
    if not found then
        perform core.restart_silences(2 * v_pause);
        perform core.admit_program(p_host, p_name, p_kind, p_manager, p_is_stopped);
        perform core.want_programs(p_host, p_manager, p_enabled_units);
    end if;

    if p_is_stopped and p_name <> all(p_enabled_units) then
        perform ops.forget_programs(p_host, p_name);
    elsif p_manager is null and not p_is_stopped then
        perform core.forget_drained_containers(p_name);
    end if;
    -- Wait neither for the disk nor for a standby. The next heartbeat replaces one that is lost.
    set local synchronous_commit = off;
    return extract(epoch from v_pause);
end
$$;

comment on function tasks.note_heartbeat(text, text, text, text, boolean, text[]) is
'Records that a program runs, or that it exits. Returns the seconds until its next heartbeat. Under systemd, '
'p_enabled_units names the programs that its host should have, so one that exits and is not among them is removed.';
alter function tasks.note_heartbeat(text, text, text, text, boolean, text[]) owner to saferoute_tasks;
grant execute on function tasks.note_heartbeat(text, text, text, text, boolean, text[]) to worker, authenticator;

create or replace function ops.forget_programs(p_host text, p_name text default null) returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_count integer;
begin
    -- `saferoute stack up` calls this, and must not wait for a standby that is down.
    set local synchronous_commit = local;
    update core.programs as p set is_stopped = true, counted_from = now()
    where p.host = p_host and p.name = coalesce(p_name, p.name);
    get diagnostics v_count = row_count;
    delete from core.readings as r where p_name is null and r.host = split_part(p_host, '/', 1);
    return v_count;
end
$$;

comment on function ops.forget_programs(text, text) is
'Counts the programs of a host in ops.programs, or only the one named p_name, as stopped on purpose. Returns their '
'number. A program that still runs comes back with its next heartbeat. A whole host loses its readings too.';
grant execute on function ops.forget_programs(text, text) to operator;

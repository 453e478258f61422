create or replace function ops.forget_programs(p_host text, p_name text default null) returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_machine constant text := split_part(p_host, '/', 1);
    v_kinds text[];
begin
    -- `saferoute stack up` calls this, and must not wait for a standby that is down.
    set local synchronous_commit = local;
    with forgotten as (
        update core.programs as p set is_wanted = false, counted_from = now()
        where p.host = p_host and p.name = coalesce(p_name, p.name)
        returning p.kind
    )

    select coalesce(array_agg(f.kind), '{}') into v_kinds from forgotten as f;

    if p_name is null or 'worker-beat' = any(v_kinds) then
        delete from core.readings as r
        where r.host = v_machine and not exists (
            select from core.programs as p
            where p.kind = 'worker-beat' and p.is_wanted and split_part(p.host, '/', 1) = v_machine
        );
    end if;
    return cardinality(v_kinds);
end
$$;

comment on function ops.forget_programs(text, text) is
'Counts the programs of a host in ops.programs, or only the one named p_name, as removed. Returns their number. '
'A program that still runs comes back with its next heartbeat. A host loses its readings with its scheduler.';
grant execute on function ops.forget_programs(text, text) to operator, saferoute_tasks;

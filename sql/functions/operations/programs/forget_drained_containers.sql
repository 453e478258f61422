create or replace function core.forget_drained_containers(p_name text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform ops.forget_programs(p.host)
    from core.programs as p
    where p.is_wanted and p.kind <> 'auxiliary'
    group by p.host
    having bool_or(p.name = p_name) and bool_and(p.manager is null and p.is_stopped and p.heard_at is not null);
end
$$;

comment on function core.forget_drained_containers(text) is
'Forgets each host without a known manager whose programs have all exited cleanly, if it had a namesake of the running '
'program p_name. An orchestrator gives no other sign that it has replaced a container, or runs fewer of them.';
grant execute on function core.forget_drained_containers(text) to saferoute_tasks;

create or replace function core.restart_advice(p_program core.programs) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case (p_program).manager
    when 'stack' then 'Run `saferoute stack up --no-restart` on that host.'
    when 'ha' then 'Run `saferoute ha up`, or `saferoute roll` if it is frozen.'
    when 'systemd' then format('Run `systemctl restart saferoute-%s` on that host.', (p_program).name)
    else 'Restart the program, or its container.'
end
$$;

comment on function core.restart_advice(core.programs) is
'Says how to bring a program back, whether it is stopped, dead or frozen.';

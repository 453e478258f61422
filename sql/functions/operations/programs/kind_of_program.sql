create or replace function core.kind_of_program(p_name text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select substring(replace(p_name, '@', '-'), '^(api|sos|live|routing|worker-(?:alarm|default|bulk|beat))(?:-\d+)?$')
$$;

comment on function core.kind_of_program(text) is
'Returns the kind of a program such as api-2 or worker@alarm, or null if no program of that name sends heartbeats.';
grant execute on function core.kind_of_program(text) to saferoute_tasks;

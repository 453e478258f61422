create or replace function core.restart_silences(p_longest_pause interval) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.programs as p set counted_from = now()
where
    (p.host, p.name) in (select o.host, o.name from core.programs as o for update skip locked)
    and (select max(o.counted_from) not between now() - p_longest_pause and clock_timestamp() from core.programs as o)
$$;

comment on function core.restart_silences(interval) is
'Counts the silence of all programs from now on if none was heard for p_longest_pause, or if one was heard in the '
'future. The database was then out of reach, or its clock has stepped, and neither is a program''s fault.';
grant execute on function core.restart_silences(interval) to saferoute_tasks;

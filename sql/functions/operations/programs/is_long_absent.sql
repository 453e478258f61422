create or replace function core.is_long_absent(p_program core.programs) returns boolean
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select
    (p_program).counted_from < now() - core.threshold_time('program_absent_red_s')
    and not core.awaits_program(coalesce((p_program).heard_at, (p_program).counted_from))
$$;

comment on function core.is_long_absent(core.programs) is
'Returns whether a program that does not run has been away for longer than a restart takes.';

create or replace function core.lock_advice() returns text
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(l.says || ' ' || l.remedy, ' ') from core.lock_concerns() as l
$$;

comment on function core.lock_advice() is
'Returns the remedy for work that is late because of a lock, or null if no lock holds up our programs.';

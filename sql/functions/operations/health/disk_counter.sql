create or replace function core.disk_counter(p_host text, p_folder text) returns text
language sql immutable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select 'bytes of ' || p_folder || ' on ' || p_host
$$;

comment on function core.disk_counter(text, text) is
'Returns the name under which core.counter_readings keeps a disk''s used bytes.';

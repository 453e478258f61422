create or replace function tasks.note_readings(p_host text, p_readings jsonb) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.note_readings(p_host, p_readings, true);
select ops.are_readings_due(p_host);
$$;

comment on function tasks.note_readings(text, jsonb) is
'Records the readings of a host''s scheduler, and returns whether it should now run `saferoute check`.';
alter function tasks.note_readings(text, jsonb) owner to saferoute_tasks;
grant execute on function tasks.note_readings(text, jsonb) to worker;

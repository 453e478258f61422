create or replace function tasks.note_counters() returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
delete from core.counter_readings as r
where r.read_at < now() - interval '7 days';

select ops.note_sizes();

insert into core.counter_readings (counter, read_at, used)
select
    c.counter,
    date_trunc('hour', now()) as read_at,
    c.used
from ops.read_counters() as c
where c.used is not null
on conflict do nothing
$$;

comment on function tasks.note_counters() is
'Stores a reading of each counter and disk, and deletes those older than a week.';
alter function tasks.note_counters() owner to saferoute_tasks;
grant execute on function tasks.note_counters() to worker;

create or replace function tasks.prepare_segment_texts(p_limit integer) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select coalesce(sum(core.prepare_segment_texts(c, p_limit)), 0)::integer
from core.cities as c
$$;

comment on function tasks.prepare_segment_texts(integer) is
'Queues up to p_limit route analysis texts per city for a language model to write in the overnight batch, and returns their number. It chooses the places that analysed routes pass most often.';
alter function tasks.prepare_segment_texts(integer) owner to saferoute_tasks;
grant execute on function tasks.prepare_segment_texts(integer) to worker;

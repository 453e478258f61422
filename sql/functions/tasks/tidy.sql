create or replace function tasks.tidy(p_limit integer) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.sum_messages();
select core.tidy_texts(p_limit) + core.tidy_outbound(p_limit) + ops.expire(p_limit)
$$;

comment on function tasks.tidy(integer) is
'Deletes up to p_limit expired rows of each kind: personal data (core.retentions), texts of models, and the state of outside services. It also sums the messages of finished days. Returns the number of expired rows that it deleted.';
alter function tasks.tidy(integer) owner to saferoute_tasks;
grant execute on function tasks.tidy(integer) to worker;

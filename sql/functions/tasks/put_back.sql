create or replace function tasks.put_back(p_claim_id uuid, p_why text, p_retry_after_s float8) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.put_back(p_claim_id, p_why, p_retry_after_s)
$$;

comment on function tasks.put_back(uuid, text, float8) is
'Requeues a claimed delivery or message without counting an attempt, because the provider was not called. Returns false if another worker now holds the lease.';
alter function tasks.put_back(uuid, text, float8) owner to saferoute_tasks;
grant execute on function tasks.put_back(uuid, text, float8) to worker;

create or replace function tasks.put_back_segment_texts(
    p_claim_id uuid, p_error text, p_retry_after interval,
    p_counts boolean
) returns integer
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.put_back_segment_texts(p_claim_id, p_error, p_retry_after, p_counts)
$$;

comment on function tasks.put_back_segment_texts(uuid, text, interval, boolean) is
'Requeues the texts of a claim with an error and a retry delay. If p_counts is true, this uses up one of their attempts.';
alter function tasks.put_back_segment_texts(uuid, text, interval, boolean) owner to saferoute_tasks;
grant execute on function tasks.put_back_segment_texts(uuid, text, interval, boolean) to worker;

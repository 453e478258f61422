create or replace function core.put_back_segment_texts(p_claim_id uuid, p_error text, p_retry_after interval, p_counts boolean) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_most_attempts constant integer := 5;
    v_put_back integer;
begin
    -- Lock rows in the same order as core.queue_segment_texts, to avoid a deadlock.
    perform from core.segment_texts as t where t.claim_id = p_claim_id order by t.cell, t.week_part for update;
    update core.segment_texts as t
    set claim_id = null, claimed_until = clock_timestamp() + p_retry_after, error = p_error,
        attempts = t.attempts - (not p_counts)::integer,
        state = case when p_counts and t.attempts >= v_most_attempts then 'failed' else 'queued' end
    where t.claim_id = p_claim_id and t.state = 'queued';
    get diagnostics v_put_back = row_count;
    return v_put_back;
end
$$;

comment on function core.put_back_segment_texts(uuid, text, interval, boolean) is
'Requeues the texts of a claim whose model call failed, with the error and a retry delay, and returns how many it requeued. Pass true for p_counts if the texts themselves may have caused the failure. The attempt then counts against them, and they are marked as failed after five such attempts.';
grant execute on function core.put_back_segment_texts(uuid, text, interval, boolean) to saferoute_tasks;

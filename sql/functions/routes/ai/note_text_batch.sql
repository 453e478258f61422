create or replace function tasks.note_text_batch(p_job text, p_provider text, p_calls jsonb) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    if p_calls is null then
        delete from core.text_batches as b where b.job = p_job;
    else
        insert into core.text_batches (job, provider, calls) values (p_job, p_provider, p_calls) on conflict (job) do nothing;
        -- Extend the lease on the texts, so that they are not sent in a second batch job while this job may still
        -- return them.
        update core.segment_texts as t
        set claimed_until = greatest(t.claimed_until, clock_timestamp() + interval '2 hours')
        where t.claim_id = any(array(select c.claim_id from jsonb_to_recordset(p_calls) as c (claim_id uuid)));
    end if;
end
$$;

comment on function tasks.note_text_batch(text, text, jsonb) is
'Records a batch job that is running at a model provider. p_calls lists the claim and the cost reservation of each model call in the job. The job''s texts stay claimed for at least two more hours. A null p_calls means that the job has ended, and deletes its record.';
alter function tasks.note_text_batch(text, text, jsonb) owner to saferoute_tasks;
grant execute on function tasks.note_text_batch(text, text, jsonb) to worker;

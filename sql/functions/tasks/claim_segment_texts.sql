create or replace function tasks.claim_segment_texts(
    p_tier text default 'standard', p_lease interval default '2 minutes', p_most integer default 25
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.claim_segment_texts(p_tier, p_lease, p_most)
$$;

comment on function tasks.claim_segment_texts(text, interval, integer) is
'Claims up to p_most queued route analysis texts, which a language model will write in one call. If no texts are ready, returns wait_s instead: the seconds until the worker should try again, or null if that is 30 s or more.';
alter function tasks.claim_segment_texts(text, interval, integer) owner to saferoute_tasks;
grant execute on function tasks.claim_segment_texts(text, interval, integer) to worker;

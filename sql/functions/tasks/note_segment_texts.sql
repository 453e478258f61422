create or replace function tasks.note_segment_texts(p_claim_id uuid, p_answer jsonb, p_written_by text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_segment_texts(p_claim_id, p_answer, p_written_by)
$$;

comment on function tasks.note_segment_texts(uuid, jsonb, text) is
'Stores a language model''s response for the route analysis texts of one claim. Returns four counts: texts written, texts missing from the response, texts queued for review by a stronger model, and findings that were dropped because core.checked_findings rejected them.';
alter function tasks.note_segment_texts(uuid, jsonb, text) owner to saferoute_tasks;
grant execute on function tasks.note_segment_texts(uuid, jsonb, text) to worker;

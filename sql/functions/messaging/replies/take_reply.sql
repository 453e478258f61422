create or replace function tasks.take_reply(p_provider text, p_from text, p_text text, p_reply_id text) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- With a time of arrival, core.note_reply answers each SMS only once. Our own number is left out, because a
    -- gateway does not block it after CANCEL or END as Twilio does.
    v_answer constant json := core.note_reply(p_provider, p_from, p_text, null, p_reply_id, clock_timestamp());
begin
    if v_answer ->> 'result' <> 'unknown' or v_answer ->> 'template' is not null then
        perform core.enqueue_task('alarm', 'confirm_reply', jsonb_build_array(p_from, v_answer));
    end if;
end
$$;

comment on function tasks.take_reply(text, text, text, text) is
'Processes an SMS that arrived through an HTTP gateway, and queues a task that sends our answer. A stranger gets no answer, and a known p_reply_id changes nothing.';
alter function tasks.take_reply(text, text, text, text) owner to saferoute_tasks;
grant execute on function tasks.take_reply(text, text, text, text) to authenticator;

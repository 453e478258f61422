create or replace function core.reply_to(
    p_question core.questions, p_sender text, p_text text, out meaning text, out is_named boolean
) returns record
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_words constant text := core.reply_words(p_text);
    v_name constant text := p_question.from_name;
    v_first_name constant text := nullif(core.reply_words(split_part(v_name, ' ', 1)), '');
begin
    meaning := core.reply_meaning(p_text, p_sender, v_name);
    if p_question.kind = 'idle' and v_words = 'help ' then
        meaning := 'help'; -- This word alone is also the carriers' keyword for information.
    elsif v_words in (core.reply_words(v_name), v_first_name) and meaning = 'unclear' then
        -- If we have asked whom a reply was about, the name completes that reply. It is never an all-clear.
        select case when m.was = 'yes' then 'ok' when m.was not in ('safe', 'found') then m.was end into meaning
        from core.alert_events as e, jsonb_extract_path_text(e.content, 'meaning') as m (was)
        where e.alert_id = p_question.alert_id and e.event = 'asked_which' and e.at > now() - interval '30 minutes'
            and e.content ->> 'contact_id' = p_question.contact_id::text
        order by e.number desc
        limit 1;
        is_named := found;
    elsif strpos(v_words, rtrim(v_first_name)) > 0 then
        is_named := core.whole_reply_meaning(p_text, p_sender, v_name) = meaning
            and core.whole_reply_meaning(p_text, p_sender, null) is null;
    end if;
end
$$;

comment on function core.reply_to(core.questions, text, text) is
'Returns what a text means as a reply to one question, and whether it names that question''s walker.';
grant execute on function core.reply_to(core.questions, text, text) to saferoute_tasks;

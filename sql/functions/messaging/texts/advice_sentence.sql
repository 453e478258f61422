create or replace function core.advice_sentence(p_advice text, p_channel text, p_quotes_walker boolean) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_advice = 'do_not_call' then 'do_not_call_walker'
    when p_advice = 'read_first' and p_channel = 'voice' then 'words_in_call'
    when p_advice = 'read_first' and p_quotes_walker then 'read_quoted_words'
    when p_advice = 'read_first' then 'read_words'
end
$$;

comment on function core.advice_sentence(text, text, boolean) is
'Returns the template of the sentence that warns a contact against a call, or null if ops.contact_advice has no such '
'warning. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.advice_sentence(text, text, boolean) to saferoute_tasks;

create or replace function core.reply_meaning(p_text text, p_sender text, p_name text default null) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- No word has a letter three times, so "helllp" and "I felll" are read with one, and then with two. The second
    -- attempt also joins a word that a damaged character has cut.
    v_plain constant text := lower(p_text);
    v_cry constant text := coalesce(
        core.cry_in(p_text, p_sender, p_name),
        core.cry_in(nullif(core.shortened_runs(replace(v_plain, U&'\fffd', ''), 2), v_plain), p_sender, p_name)
    );
    v_whole constant text := core.whole_reply_meaning(p_text, p_sender, p_name);
    v_quotes_us constant boolean := strpos(p_text, '“…”') > 0;
    v_clauses text[];
    v_has_cry boolean;
begin
    select
        array_agg(c.meaning),
        bool_or(v_cry is not null and v_whole is not null and core.cry_in(c.clause, p_sender, p_name) is not null)
    into v_clauses, v_has_cry
    from core.reply_clauses(p_text, p_sender, p_name) as c;

    return case
        when 'missing' = any(v_clauses) then 'missing'
        -- "No, estoy bien" is not the cry "no estoy bien".
        when v_cry is not null and (v_has_cry or v_whole is null) then v_cry
        when v_quotes_us and (p_text !~ '\w' or v_whole is null and regexp_count(p_text, '\w+') <= 6) then 'reaction'
        when v_whole is not null then v_whole
        -- A refusal may come with any explanation, unless another clause says the opposite.
        when v_clauses && '{cannot,no}' and not v_clauses && '{yes,home,safe}'
            and not (p_sender = 'contact' and v_clauses && '{coming}')
            then case when 'cannot' = any(v_clauses) then 'cannot' else 'no' end
        -- If "I can help later" were a cry only from a walker, it would raise the SOS of a contact who is out herself.
        when p_sender = 'contact' and core.cry_in(p_text, 'walker', null) is not null then 'help'
        else 'unclear'
    end;
end
$$;

comment on function core.reply_meaning(text, text, text) is
'Returns what the own words (core.own_words) of a walker or a contact (p_sender) say, whatever was asked: a meaning '
'of core.reply_readings, a result of core.cry_in, reaction, or unclear. A contact may name the walker, p_name.';
grant execute on function core.reply_meaning(text, text, text) to saferoute_tasks;

create or replace function core.reply_is(p_text text, p_meaning text) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_words text := ' ' || regexp_replace(core.reply_words(p_text), '[ :;()*/_~#]+', ' ', 'g');
    v_phrase record;
    v_is_found boolean := false;
begin
    for v_phrase in
        select w.words, p.meaning from core.reply_phrases as p, core.reply_words(p.phrase) as w (words)
        where p.meaning = p_meaning or p.meaning = 'filler' and p.sender = 'anybody'
        order by length(w.words) desc
    loop
        while strpos(v_words, ' ' || v_phrase.words) > 0 and v_phrase.words <> '' loop
            if v_phrase.meaning = 'own_help' and v_phrase.words like '% % ' then
                return true;
            end if;
            v_is_found := v_is_found or v_phrase.meaning = p_meaning;
            v_words := replace(v_words, ' ' || v_phrase.words, ' ');
        end loop;
    end loop;
    return v_is_found and btrim(v_words) = '';
end
$$;

comment on function core.reply_is(text, text) is
'Refines core.reply_meaning: returns whether a yes means home, or a cry means own_help. The whole reply must consist of such phrases and fillers, but a phrase of own_help with several words may stand anywhere.';
grant execute on function core.reply_is(text, text) to saferoute_tasks;

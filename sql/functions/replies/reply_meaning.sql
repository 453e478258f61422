create or replace function core.reply_meaning(p_text text, p_sender text, p_name text default null) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_words text := core.reply_words(p_text);
    v_phrases core.reply_phrases [] := array(
        select distinct on (w.phrase, p.language, p.meaning, p.sender)
            jsonb_populate_record(p, jsonb_build_object('phrase', w.phrase))
        from core.reply_phrases as p
        cross join unnest(case when p.phrase like '%{name}%' then array[p_name, split_part(p_name, ' ', 1)] else '{""}' end) as n (name)
        cross join core.reply_words(replace(p.phrase, '{name}', n.name)) as w (phrase)
        where p.sender in ('anybody', p_sender) and p.meaning not in ('home', 'own_help') and n.name is not null
    );
    v_harmless text;
begin
    if (
        with recursive unread (words, agrees) as (
            select v_words, false
            union
            select substr(u.words, length(p.phrase) + 1), u.agrees or p.meaning = 'yes'
            from unread as u
            inner join unnest(v_phrases) as p on p.meaning in ('yes', 'filler') and starts_with(u.words, p.phrase)
        )
        select bool_or(u.words = '' and u.agrees) from unread as u
    ) then
        return 'yes';
    end if;
    -- A phone sends a reaction as an SMS that quotes our own text, whose words are not hers.
    v_words := core.reply_words(regexp_replace(p_text, '["\u201c\u201e\u00ab].*(Safe Route|/check-in#).*["\u201c\u201d\u00bb]', ' '));
    -- Signs such as brackets do not hide a cry for help, and neither do doubled letters.
    v_words := ' ' || regexp_replace(v_words, '[ :;()*/_~#]+', ' ', 'g');
    for v_harmless in select p.phrase from unnest(v_phrases) as p where p.meaning = 'harmless' loop
        v_words := replace(v_words, ' ' || v_harmless, ' . ');
    end loop;
    v_words := regexp_replace(v_words, '([a-z])\1', '\1', 'g');
    return case
        when exists (
            select from unnest(v_phrases) as p
            where p.meaning = 'help' and strpos(v_words, ' ' || regexp_replace(p.phrase, '([a-z])\1', '\1', 'g')) > 0
        ) then 'help'
        else 'unclear'
    end;
end
$$;

comment on function core.reply_meaning(text, text, text) is
'Returns what an SMS from a contact or a walker (p_sender) means. It is yes only if all of it consists of known phrases (core.reply_phrases), at least one of which agrees. A contact may also name the walker, p_name, in full or by the first word. A walker''s reply is help if it has a cry for help anywhere. Everything else is unclear.';
grant execute on function core.reply_meaning(text, text, text) to saferoute_tasks;

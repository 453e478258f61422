create or replace function core.phrases_in(p_text text, p_sender text, p_name text)
returns table (span int4range, meaning text, phrase text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_words constant text[] := string_to_array(rtrim(core.reply_words(left(p_text, 2000))), ' ');
    v_names constant text[] := array[core.reply_key(p_name), core.reply_key(split_part(p_name, ' ', 1))];
begin
    return query
    with runs as (
        select int4range(f, l, '[]') as span, w.typed, regexp_replace(w.typed, '[\u0300-\u036f]', '', 'g') as words
        from generate_series(1, cardinality(v_words)) as f
        cross join generate_series(f, least(f + 9, cardinality(v_words))) as l
        cross join concat(' ', array_to_string(v_words[f:l], ' '), ' ') as w (typed)
    ),

    wordings as (
        select r.span, r.typed, r.words from runs as r
        union
        select r.span, r.typed, replace(replace(r.words, ' ' || n, ' {name} '), ' ' || rtrim(n) || 's ', ' {name} is ')
        from runs as r, unnest(v_names) as n
        where n <> ''
    )

    select w.span, p.meaning, p.phrase
    from wordings as w
    cross join lateral (
        -- OFFSET 0 forces index lookups. A join would normalise every phrase.
        select i.* from core.reply_phrases as i where core.reply_key(i.phrase) = ltrim(w.words) offset 0 -- noqa: AM09
    ) as p
    where (p.sender in ('anybody', p_sender) or p.meaning in ('help', 'own_help', 'harmless'))
        and p.meaning not in ('delay', 'reason', 'detail', 'met', 'well')
        -- An accent may be left out, but an added one makes another word: "aidé" is not "aide".
        and (translate(w.typed, core.reply_words(p.phrase), '') = '' or strpos(p.phrase, '{name}') > 0);
end
$$;

comment on function core.phrases_in(text, text, text) is
'Returns the known phrases of up to ten words in the reply of a walker or a contact (p_sender), each with the numbers '
'of its words. A contact may name the walker, p_name, in full or by the first word.';
grant execute on function core.phrases_in(text, text, text) to saferoute_tasks;

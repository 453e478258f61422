create or replace function core.phrases_in(p_text text, p_sender text, p_name text)
returns table (span int4range, meaning text, phrase text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
-- The function runs for each clause, and planning would take longer than its query.
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_typed constant text := rtrim(core.reply_words(left(p_text, 2000)));
    v_plain constant text := regexp_replace(v_typed, '[\u0300-\u036f]', '', 'g');
    v_names constant text[] := array(
        select distinct n.key from unnest(array[p_name, split_part(p_name, ' ', 1)]) as g (name)
        cross join core.reply_key(g.name) as n (key)
        where p_name is not null and n.key <> '' and strpos(v_plain, rtrim(n.key)) > 0
    );
begin
    return query
    with ahead as (
        -- A slice of one array of all words would take longer the further right it lies.
        select w.nth::integer as nth, array_agg(w.typed) over ten as typed, array_agg(w.plain) over ten as plain
        from rows from (string_to_table(v_typed, ' '), string_to_table(v_plain, ' '))
            with ordinality as w (typed, plain, nth)
        window ten as (order by w.nth rows between current row and 9 following)
    ),

    runs as not materialized (
        select a.nth, n as size, a.typed, array_to_string(a.plain[:n], ' ') || ' ' as words
        from ahead as a, generate_series(1, cardinality(a.typed)) as n
    ),

    wordings as (
        select r.nth, r.size, r.typed, r.words from runs as r
        union all
        select r.nth, r.size, r.typed, w.words
        from unnest(v_names) as n, runs as r
        cross join replace(replace(' ' || r.words, ' ' || n, ' {name} '), ' ' || rtrim(n) || 's ', ' {name} is ')
            as w (words)
        where w.words <> ' ' || r.words
    )

    select int4range(w.nth, w.nth + w.size), p.meaning, p.phrase
    from wordings as w
    cross join lateral (
        -- OFFSET 0 forces index lookups. A join would normalise every phrase.
        select i.* from core.reply_phrases as i where core.reply_key(i.phrase) = ltrim(w.words) offset 0 -- noqa: AM09
    ) as p
    where (p.sender in ('anybody', p_sender) or p.meaning in ('help', 'own_help', 'harmless'))
        and p.meaning not in ('delay', 'reason', 'detail', 'met', 'well')
        -- An accent may be left out, but an added one makes another word: "aidé" is not "aide".
        and (
            v_typed = v_plain or strpos(p.phrase, '{name}') > 0
            or translate(array_to_string(w.typed[:w.size], ' '), core.reply_words(p.phrase), '') = ''
        );
end
$$;

comment on function core.phrases_in(text, text, text) is
'Returns the known phrases of up to ten words in the reply of a walker or a contact (p_sender), each with the numbers '
'of its words. A contact may name the walker, p_name, in full or by the first word.';
grant execute on function core.phrases_in(text, text, text) to saferoute_tasks;

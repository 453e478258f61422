create or replace function core.reply_clauses(p_text text, p_sender text, p_name text)
returns table (clause text, meaning text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_whole int4range;
begin
    -- The stops of "O.K." and the colon of a smiley end no clause.
    foreach clause in array regexp_split_to_array(
        coalesce(left(p_text, 2000), ''), '[,!\n\u0964\u2013\u2014]|\.(?!\w\M)|[:;] | - '
    ) loop
        v_whole := int4range(1, regexp_count(core.reply_words(clause), ' ') + 1);
        continue when isempty(v_whole);
        with phrases as materialized (select p.* from core.phrases_in(clause, p_sender, p_name) as p)

        select s.meaning into meaning
        from phrases as s
        where s.meaning not in ('help', 'own_help', 'harmless', 'plea') and v_whole <@ (
            select range_agg(c.span) from phrases as c
            -- "Hope she is safe" must end nothing, even if her name is Hope.
            where c.span = s.span or c.meaning = 'filler'
                and (c.span >> s.span or c.span << s.span and c.phrase <> '{name}')
        )
        -- "Yes" and "OK" are courtesies beside another sentence.
        order by
            s.meaning = 'filler' asc, upper(s.span) - lower(s.span) desc,
            array_position('{ok,yes}', s.meaning) asc nulls first, s.meaning asc
        limit 1;
        return next;
    end loop;
end
$$;

comment on function core.reply_clauses(text, text, text) is
'Splits a reply at its punctuation. A clause has a meaning only if, apart from courtesies, it is exactly one listed '
'sentence.';
grant execute on function core.reply_clauses(text, text, text) to saferoute_tasks;

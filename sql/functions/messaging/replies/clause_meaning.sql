create or replace function core.clause_meaning(p_clause text, p_length integer, p_sender text, p_name text)
returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_spans int4range[];
    v_meanings text[];
    v_ahead int4range[];
    v_behind int4range[];
    v_span int4range;
    -- Whether there are only courtesies before the word with this number, and from that word on.
    v_may_begin boolean[] := true || array_fill(false, array[p_length]);
    v_may_end boolean[] := array_fill(false, array[p_length]) || true;
    v_reached integer := 1;
begin
    select
        array_agg(p.span) filter (where p.meaning not in ('help', 'own_help', 'harmless', 'plea')),
        array_agg(p.meaning) filter (where p.meaning not in ('help', 'own_help', 'harmless', 'plea')),
        -- "Hope she is safe" must end nothing, even if her name is Hope.
        array_agg(p.span order by upper(p.span)) filter (where p.meaning = 'filler' and p.phrase <> '{name}'),
        array_agg(p.span order by lower(p.span) desc) filter (where p.meaning = 'filler')
    into v_spans, v_meanings, v_ahead, v_behind
    from core.phrases_in(p_clause, p_sender, p_name) as p;
    if v_spans is null then
        return null;
    end if;

    foreach v_span in array coalesce(v_ahead, '{}') loop
        continue when lower(v_span) > v_reached;
        v_reached := upper(v_span);
        v_may_begin[v_reached] := true;
    end loop;
    v_reached := p_length + 1;
    foreach v_span in array coalesce(v_behind, '{}') loop
        continue when upper(v_span) < v_reached;
        v_reached := lower(v_span);
        v_may_end[v_reached] := true;
    end loop;

    return (
        select s.meaning from unnest(v_spans, v_meanings) as s (span, meaning)
        where v_may_begin[lower(s.span)] and v_may_end[upper(s.span)]
        -- "Yes" and "OK" are courtesies beside another sentence.
        order by
            s.meaning = 'filler' asc, upper(s.span) - lower(s.span) desc,
            array_position('{ok,yes}', s.meaning) asc nulls first, s.meaning asc
        limit 1
    );
end
$$;

comment on function core.clause_meaning(text, integer, text, text) is
'Returns the meaning of a clause of p_length words if, apart from courtesies, it is exactly one listed sentence, and '
'otherwise null. It passes over the courtesies once from each side, because comparing all pairs of phrases would take '
'seconds for a few hundred emoji.';
grant execute on function core.clause_meaning(text, integer, text, text) to saferoute_tasks;

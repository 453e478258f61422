create or replace function core.reply_meaning(p_text text, p_sender text, p_name text default null) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_meaning text := core.whole_reply_meaning(p_text, p_sender, p_name);
    v_quoted constant text := substring(p_text from '["\u201c\u201e\u00ab].*["\u201c\u201d\u00bb]');
    v_clauses text[];
    v_rest text;
begin
    if core.is_good_news(v_meaning) then
        return v_meaning;
    end if;

    -- A phone sends a reaction as an SMS that quotes our own text, whose words are not the sender's.
    if v_quoted ~ 'Safe Route|/check-in#'
        or exists (select from core.emergency_phrases as e where strpos(v_quoted, e.phrase) > 0)
    then
        p_text := replace(p_text, v_quoted, ' ');
    end if;

    v_clauses := regexp_split_to_array(left(p_text, 2000), '[,.;!\n\u0964\u2013\u2014]| - ');

    -- "No, estoy bien" is not the cry "no estoy bien".
    if v_meaning = 'no'
        and not exists (select from unnest(v_clauses) as c where core.cry_in(c, p_sender, p_name) is not null)
    then
        return v_meaning;
    end if;

    v_meaning := coalesce(core.cry_in(p_text, p_sender, p_name), v_meaning);
    if v_meaning is null then
        -- A refusal may come with any explanation, unless another clause says the opposite.
        select min(m.meaning) filter (where m.meaning in ('cannot', 'no')) into v_meaning
        from unnest(v_clauses) as c (clause)
        cross join core.whole_reply_meaning(c.clause, p_sender, p_name) as m (meaning)
        having bool_or(m.meaning in ('yes', 'home', 'safe') or (p_sender, m.meaning) = ('contact', 'coming'))
            is not true;
    end if;

    if v_meaning is null and p_sender = 'walker' and v_quoted is null and length(p_text) <= 320 then
        -- A clause of nothing but details leaves the others as they are: "Home, forgot to press the button".
        select string_agg(c.clause, ' ' order by c.n) into v_rest
        from unnest(v_clauses) with ordinality as c (clause, n)
        where (
            select range_agg(p.span) @> int4range(1, regexp_count(core.reply_words(c.clause), ' ') + 1)
                and bool_or(p.meaning = 'detail')
                and c.clause ~ '\S{4}' -- "Yes, on the" was cut off.
            from core.phrases_in(c.clause, p_sender, p_name) as p
            where p.meaning in ('detail', 'filler')
        ) is not true;
        v_meaning := core.whole_reply_meaning(v_rest, p_sender, p_name);
    end if;

    -- If "I can help later" were a cry only from a walker, it would raise the SOS of a contact who is out herself.
    return coalesce(v_meaning, case when core.cry_in(p_text, 'walker', null) is not null then 'help' end, 'unclear');
end
$$;

comment on function core.reply_meaning(text, text, text) is
'Returns what a reply of a walker or a contact (p_sender) says, whatever was asked: a meaning of core.reply_readings, '
'a result of core.cry_in, or unclear. A contact may name the walker, p_name.';
grant execute on function core.reply_meaning(text, text, text) to saferoute_tasks;

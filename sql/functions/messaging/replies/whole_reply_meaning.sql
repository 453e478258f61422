create or replace function core.whole_reply_meaning(p_text text, p_sender text, p_name text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_length constant integer := regexp_count(core.reply_words(p_text), ' ');
begin
    if v_length > 40 then
        return null;
    end if;
    return (
        with recursive phrases as materialized (
            select p.* from core.phrases_in(p_text, p_sender, p_name) as p
            where p.meaning not in ('help', 'own_help', 'harmless')
        ),

        splits (next_word, parts, meanings) as (
            select 1, 0, '{filler}'::text[]
            union
            select
                upper(p.span), s.parts + 1,
                array(select distinct unnest(s.meanings || p.meaning) as kind order by kind)
            from splits as s
            inner join phrases as p on s.next_word = lower(p.span)
            -- Good news must not cut through a negation or a condition: "si elle va bien" is not "sí, elle va bien".
            where (s.meanings || p.meaning) && '{no,missing,cannot}' or not exists (
                select from phrases as n
                where n.meaning in ('no', 'missing') and n.span @> int4range(s.next_word - 1, s.next_word, '[]')
            )
        )

        select r.meaning
        from splits as s
        left join core.reply_readings as r
            on r.sender in ('anybody', p_sender) and s.meanings @> r.needs
                and s.meanings <@ (r.needs || r.allows || '{filler}')
        where s.next_word > v_length
        order by s.parts, r.rank
        limit 1
    );
end
$$;

comment on function core.whole_reply_meaning(text, text, text) is
'Splits a reply into as few known phrases as possible, and returns what core.reply_readings says of them. Returns '
'null if a word is unknown, or if the phrases do not fit together.';
grant execute on function core.whole_reply_meaning(text, text, text) to saferoute_tasks;

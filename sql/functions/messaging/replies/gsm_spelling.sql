create or replace function core.gsm_spelling(p_text text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(
    case
        when c.letter ~ '[èéùìòÇÅåÉÄÖÑÜäöñüà]' then c.letter
        else regexp_replace(normalize(c.letter, nfkd), '[\u0300-\u036f]', '', 'g')
    end,
    '' order by c.n
)
from string_to_table(translate(p_text, '‘’‚ʼ`´“”„‐–—Łłı', '''''''''''''"""---Lli'), null)
with ordinality as c (letter, n)
$$;

comment on function core.gsm_spelling(text) is
'Returns a name as a worker spells it to spare an SMS Unicode: without typographic signs, and without the accents '
'that the GSM alphabet lacks.';
grant execute on function core.gsm_spelling(text) to saferoute_tasks;

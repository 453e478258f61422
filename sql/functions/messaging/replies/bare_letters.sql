create or replace function core.bare_letters(p_text text) returns text
language sql immutable parallel safe security invoker
as $$
select regexp_replace(normalize(p_text, nfd), '[\s\u00a0\u202f\u0300-\u036f"''«»\u2010-\u201f…-]+', '', 'g')
$$;

comment on function core.bare_letters(text) is
'Removes the spaces, accents, dashes and quotation marks of a text. A worker simplifies them to spare an SMS Unicode, '
'so a text that we have sent may differ from its template in these.';
grant execute on function core.bare_letters(text) to saferoute_tasks;

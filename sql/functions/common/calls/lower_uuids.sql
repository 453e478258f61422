create or replace function core.lower_uuids(p_text text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(string_agg(p.before || lower(coalesce(p.id[1], '')), '' order by p.nth), p_text)
from (values ('(?i)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}')) as u (pattern),
    rows from (regexp_split_to_table(p_text, u.pattern), regexp_matches(p_text, u.pattern, 'g'))
    with ordinality as p (before, id, nth)
where octet_length(p_text) <= 100000 and p_text ~ '[A-F]'
$$;

comment on function core.lower_uuids(text) is
'Returns the text with every UUID in lower case, for comparisons. A text over 100 kB is returned unchanged, because '
'2 MB of UUIDs would take seconds.';
grant execute on function core.lower_uuids(text) to authenticator, saferoute_api;

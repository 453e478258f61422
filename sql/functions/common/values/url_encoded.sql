create or replace function core.url_encoded(p_text text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(
    case
        when c.letter collate "C" ~ '[A-Za-z0-9._~-]' then c.letter
        else regexp_replace(upper(encode(convert_to(c.letter, 'UTF8'), 'hex')), '..', '%\&', 'g')
    end,
    '' order by c.nth
)
from string_to_table(p_text, null) with ordinality as c (letter, nth)
$$;

comment on function core.url_encoded(text) is 'Percent-encodes a text for use as a value in a query string (RFC 3986).';
grant execute on function core.url_encoded(text) to saferoute_api;

create or replace function core.ssml(p_text text) returns text
language sql immutable parallel safe security invoker
as $$
select '<speak>' || replace(replace(replace(replace(p_text, '&', '&amp;'), '<', '&lt;'), '>', '&gt;'), e'\r', '&#x0d;') || '</speak>'
$$;

comment on function core.ssml(text) is
'Returns plain text as an SSML document. xmlelement gives the same, but sets up an XML writer for each call. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.ssml(text) to saferoute_api;

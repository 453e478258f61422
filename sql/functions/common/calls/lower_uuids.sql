create or replace function core.lower_uuids(p_text text) returns text
-- An SQL function would be planned at every call, although most texts have nothing to lower.
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_uuid constant text := '(?i)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
begin
    if octet_length(p_text) > 100000 or p_text !~ '[A-F]' or p_text !~ c_uuid then
        return p_text;
    end if;
    return (
        select string_agg(p.before || lower(coalesce(p.id[1], '')), '' order by p.nth)
        from rows from (regexp_split_to_table(p_text, c_uuid), regexp_matches(p_text, c_uuid, 'g'))
            with ordinality as p (before, id, nth)
    );
end
$$;

comment on function core.lower_uuids(text) is
'Returns the text with every UUID in lower case, for comparisons. A text over 100 kB is returned unchanged, because '
'2 MB of UUIDs would take seconds.';
grant execute on function core.lower_uuids(text) to authenticator, saferoute_api;

create or replace function core.without_postcode(p_query text, p_postcode text, p_pattern text) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_flat constant text := '^(flat|apartment|apt|unit|room|suite)[\s.]+\w+[\s,]+(?=[0-9])';
    v_country constant text := '[\s,]*\m(uk|gb|usa?|united (kingdom|states))$';
    v_state constant text := '(^|, *)[a-z]{2}$';
    v_rest text := btrim(regexp_replace(p_query, '^(.*)\m' || p_pattern || '\M', '\1'), ', ');
begin
    v_rest := regexp_replace(v_rest, v_flat || '|' || v_country, '', 'g');
    if p_postcode ~ '^[0-9]{5}(-[0-9]{4})?$' then
        v_rest := regexp_replace(v_rest, v_state, '');
    end if;
    return v_rest;
end
$$;

comment on function core.without_postcode(text, text, text) is
'Removes the last match of p_pattern, the regular expression for p_postcode, from a lower-case query. It also removes the parts of a postal address that the map lacks: the flat, the country, and the state before a ZIP code.';
grant execute on function core.without_postcode(text, text, text) to saferoute_api;

create or replace function core.postcode_by_form(p_query text) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The lookahead keeps a flat and a numbered street, as in "b4 2nd avenue", from passing for a postcode.
    v_british constant text := '[a-z]{1,2}[0-9][a-z0-9]? *(?!(?:1st|2nd|3rd|[0-9]th) +[a-z])[0-9][a-z]{2}';
    v_canadian constant text := '[a-z][0-9][a-z] ?[0-9][a-z][0-9]';
    v_brazilian_or_long_zip constant text := '[0-9]{5}-[0-9]{3,4}';
    v_zip_after_state constant text := '(?:^|,) *[a-z]{2} +([0-9]{5}) *$';
begin
    return coalesce(
        substring(p_query from '\m(' || v_british || '|' || v_canadian || '|' || v_brazilian_or_long_zip || ')\M'),
        substring(p_query from v_zip_after_state)
    );
end
$$;

comment on function core.postcode_by_form(text) is
'Returns the postcode in a lower-case query if it has a form that no house number has, and otherwise null.';
grant execute on function core.postcode_by_form(text) to saferoute_api;

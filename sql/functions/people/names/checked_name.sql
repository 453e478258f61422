create or replace function core.checked_name(p_key text, p_name text, p_longest integer) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text := btrim(core.plain_name(p_name));
begin
    if not coalesce(length(v_name) between 1 and p_longest, false) or v_name ~ '[[:cntrl:]]' then
        perform core.fail('SR018', format('%s must be one line of 1 to %s characters.', p_key, p_longest));
    end if;
    return v_name;
end
$$;

comment on function core.checked_name(text, text, integer) is
'Returns a name trimmed and without Unicode direction controls. Raises SR018 if it is empty, longer than p_longest or has line breaks. p_key is the name of the argument, for the error message.';
grant execute on function core.checked_name(text, text, integer) to saferoute_api;

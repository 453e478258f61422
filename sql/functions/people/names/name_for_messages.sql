create or replace function ops.name_for_messages(p_name text) returns text
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.checked_from_name(p_name);
exception when sqlstate 'SR018' then
    return null;
end
$$;

comment on function ops.name_for_messages(text) is
'Returns the name under which a walker has saved a contact, or null if it breaks the rules of from_name. She may '
'save any text, but our messages must not carry a link or a demand. The function is SECURITY DEFINER because workers '
'cannot run the checks of arguments.';
grant execute on function ops.name_for_messages(text) to saferoute_api, saferoute_tasks;

create or replace function core.with_settings(p_arguments json, p_settings json) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    perform set_config(s.key, s.value, true) from json_each_text(p_settings) as s;
    return p_arguments;
end
$$;

comment on function core.with_settings(json, json) is
'Applies p_settings to the current transaction and returns p_arguments unchanged, so that it can wrap the arguments of core.call. The settings are TimeZone, request.cookies, request.has_pattern (see core.lock_walker) and request.rows. core.call enforces request.rows: "one" requires a single object or a one-element array, and a number is the maximum row count. Few requests need this function.';
grant execute on function core.with_settings(json, json) to authenticator;

create or replace function core.service_name() returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- An alert must go out even if somebody has deleted the row.
    return coalesce((select b.name from core.branding as b), 'Safe Route');
end
$$;

comment on function core.service_name() is 'Returns the name under which people know the service.';
grant execute on function core.service_name() to saferoute_api, saferoute_auth, saferoute_tasks;

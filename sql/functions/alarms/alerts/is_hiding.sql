create or replace function core.is_hiding(p_user_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (select from core.silencing_alerts(p_user_id));
end
$$;

comment on function core.is_hiding(uuid) is
'Returns whether the walker has a silent alert that is open, or that a contact has closed within the last hour. '
'Her phone must then stay quiet.';
grant execute on function core.is_hiding(uuid) to saferoute_api, saferoute_tasks;

create or replace function core.has_cancel_code(p_user_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return exists (
        select from core.alert_settings as s where s.user_id = p_user_id and s.cancel_code_digest is not null
    );
end
$$;

comment on function core.has_cancel_code(uuid) is
'Returns whether a walker has a cancel code, so that no reply can end her walk or her alarm.';
grant execute on function core.has_cancel_code(uuid) to saferoute_api, saferoute_tasks;

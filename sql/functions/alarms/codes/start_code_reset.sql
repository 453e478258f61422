create or replace function core.start_code_reset(p_user_id uuid) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_walker(p_user_id);
    if core.shows_open_alert(p_user_id, null) then
        perform core.fail('SR243');
    end if;
    update core.alert_settings as s set reset_due_at = now() + interval '24 hours'
    where s.user_id = p_user_id and s.cancel_code_digest is not null and s.reset_due_at is null;
    if found then
        perform ops.report_access(p_user_id, 'code_reset_started');
    end if;
    return core.my_alert_settings(p_user_id);
end
$$;

comment on function core.start_code_reset(uuid) is
'Schedules the removal of a user''s codes and countdown in 24 hours, and tells the account''s addresses. It does nothing if no code is set or a reset is already scheduled. Raises SR243 while the user can see an open alert.';
grant execute on function core.start_code_reset(uuid) to saferoute_api;

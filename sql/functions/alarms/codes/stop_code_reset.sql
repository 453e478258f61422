create or replace function core.stop_code_reset(p_user_id uuid) returns json
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select core.lock_walker(p_user_id);
update core.alert_settings as s set reset_due_at = null where s.user_id = p_user_id;
select ops.record_revocation('alert_settings', jsonb_build_object('user_id', p_user_id), '{reset_due_at}');
select core.my_alert_settings(p_user_id);
$$;

comment on function core.stop_code_reset(uuid) is
'Cancels a scheduled reset of a user''s codes.';
grant execute on function core.stop_code_reset(uuid) to saferoute_api;

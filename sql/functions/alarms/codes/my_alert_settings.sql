create or replace function core.my_alert_settings(p_user_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select json_build_object(
            'countdown_s', coalesce(max(s.countdown_s), 0),
            'has_code', coalesce(bool_or(s.cancel_code_digest is not null), false),
            'reset_due_at', max(s.reset_due_at)
        )
        from core.alert_settings as s
        where s.user_id = p_user_id
    );
end
$$;

comment on function core.my_alert_settings(uuid) is
'Returns a user''s SOS settings. It does not reveal whether there is a duress code, because an attacker could force the user to show the settings.';
grant execute on function core.my_alert_settings(uuid) to saferoute_api;

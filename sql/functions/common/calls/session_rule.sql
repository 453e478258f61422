create or replace function core.session_rule(p_endpoint text, p_class text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when p_endpoint in ('safety_check', 'who_can_see_me') then 'list'
    when p_endpoint in (
        'add_contact', 'update_contact', 'remove_contact', 'verify_contact', 'add_tracker', 'remove_tracker', 'add_browser', 'add_device',
        'add_webhook', 'remove_endpoint', 'request_report', 'set_alert_settings', 'start_code_reset', 'stop_code_reset'
    ) then 'require'
    when p_endpoint = 'raise_sos' or p_class in ('ingest', 'routes') then 'none'
    else 'check'
end
$$;

comment on function core.session_rule(text, text) is
'Returns how the API treats the session of a caller''s token. none: it is not looked up, so calls for help and positions never wait for Redis. check: core.require_user refuses the call if the session has ended, but runs if Redis is down. require: it is also refused if Redis is down. list: like check, and the function gets the user''s sessions in core.request_sessions.';
grant execute on function core.session_rule(text, text) to authenticator;

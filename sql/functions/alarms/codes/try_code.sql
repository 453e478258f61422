create or replace function core.try_code(p_user_id uuid, p_code text) returns text
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_settings core.alert_settings;
    v_digest bytea;
begin
    perform core.lock_walker(p_user_id);
    select s.* into v_settings from core.alert_settings as s where s.user_id = p_user_id;
    if p_code <> '' and v_settings.code_salt is not null then
        perform core.refuse_dry_run();
        perform set_config('synchronous_commit', 'on', true);
        if core.code_locked_until(v_settings) is null then
            v_digest := core.alert_code_digest(v_settings.code_salt, p_code);
        end if;
    end if;
    if v_digest is not null and (v_digest in (v_settings.cancel_code_digest, v_settings.duress_code_digest)) is not true then
        if v_digest = v_settings.kept_cancel_digest then
            update core.alert_settings as s set
                countdown_s = s.kept_countdown_s, cancel_code_digest = s.kept_cancel_digest, duress_code_digest = s.kept_duress_digest,
                kept_countdown_s = null, kept_cancel_digest = null, kept_duress_digest = null, kept_guesses = 0
            where s.user_id = p_user_id;
            return 'right';
        end if;
        update core.alert_settings as s set
            wrong_codes = core.counted_wrong_codes(s) + 1,
            wrong_code_at = clock_timestamp()
        where s.user_id = p_user_id;
        perform set_config('response.is_counted', 'on', true);
        v_digest := null;
    end if;
    return case
        when v_digest is null and v_settings.cancel_code_digest is not null then 'wrong'
        when v_digest = v_settings.duress_code_digest or v_settings.kept_cancel_digest is not null then 'duress'
        else 'right'
    end;
end
$$;

comment on function core.try_code(uuid, text) is
'Checks a walker''s code, and returns right, duress or wrong. Every function that takes the cancel code uses this one, and must not raise an error after a wrong code. It locks the walker. If no code is set, any p_code is accepted. A missing code is wrong but is not counted, and a locked account counts nothing. A right code does not reset the count, or the duress code would buy further guesses.';
grant execute on function core.try_code(uuid, text) to saferoute_api;

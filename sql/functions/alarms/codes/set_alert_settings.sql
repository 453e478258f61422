create or replace function core.set_alert_settings(
    p_user_id uuid, p_countdown_s integer, p_cancel_code text, p_duress_code text, p_current_code text
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_code text;
    v_new core.alert_settings;
begin
    if p_countdown_s not between 0 and 60 then
        perform core.fail('SR018', format('countdown_s must be 0 to 60, not %s.', p_countdown_s));
    end if;
    if p_cancel_code !~ '^([0-9]{4,8})?$' or p_duress_code !~ '^([0-9]{4,8})?$' then
        perform core.fail('SR018', 'A cancel code or duress code must have 4 to 8 digits.');
    end if;
    if p_duress_code <> '' and p_cancel_code in ('', p_duress_code) then
        perform core.fail('SR018', 'A duress code needs a cancel code as well, and the two must differ.');
    end if;
    perform set_config('synchronous_commit', 'on', true);
    v_code := core.try_code(p_user_id, p_current_code);
    if v_code = 'wrong' then
        return core.refuse_code(p_user_id);
    end if;
    insert into core.alert_settings (user_id) values (p_user_id) on conflict do nothing;
    select s.* into v_new from core.alert_settings as s where s.user_id = p_user_id;
    if v_code = 'duress' and v_new.kept_cancel_digest is null then
        -- From now on the duress code stands where the cancel code stood, so that it behaves like one in every call.
        v_new.kept_countdown_s := v_new.countdown_s;
        v_new.kept_cancel_digest := v_new.cancel_code_digest;
        v_new.kept_duress_digest := v_new.duress_code_digest;
        v_new.cancel_code_digest := v_new.duress_code_digest;
        v_new.duress_code_digest := null;
    end if;
    if p_cancel_code = '' then
        v_new.cancel_code_digest := null;
    elsif p_cancel_code is not null then
        v_new.code_salt := coalesce(v_new.code_salt, uuid_send(gen_random_uuid()));
        v_new.cancel_code_digest := core.alert_code_digest(v_new.code_salt, p_cancel_code);
        -- A walker who finds her code gone will set it again, which must make it the real code again. That is also a
        -- way to guess it, so only five tries count.
        if v_new.cancel_code_digest = v_new.kept_cancel_digest and v_new.kept_guesses < 5 then
            v_new.duress_code_digest := v_new.kept_duress_digest;
            v_new.kept_countdown_s := null;
            v_new.kept_cancel_digest := null;
            v_new.kept_duress_digest := null;
        end if;
        v_new.kept_guesses := case when v_new.kept_cancel_digest is null then 0 else least(v_new.kept_guesses + 1, 5) end;
    end if;
    if p_duress_code is not null then
        v_new.duress_code_digest := case when p_duress_code <> '' then core.alert_code_digest(v_new.code_salt, p_duress_code) end;
    end if;
    if v_new.cancel_code_digest is null or v_new.cancel_code_digest = v_new.duress_code_digest then
        if p_duress_code <> '' then
            return core.refuse('SR018', 'A duress code needs a cancel code as well, and the two must differ.');
        end if;
        v_new.duress_code_digest := null;
    end if;
    update core.alert_settings as s set
        countdown_s = coalesce(p_countdown_s, s.countdown_s), changed_at = now(), code_salt = v_new.code_salt,
        cancel_code_digest = v_new.cancel_code_digest, duress_code_digest = v_new.duress_code_digest,
        kept_countdown_s = v_new.kept_countdown_s, kept_cancel_digest = v_new.kept_cancel_digest,
        kept_duress_digest = v_new.kept_duress_digest, kept_guesses = v_new.kept_guesses,
        -- The day's counts stay. Otherwise each change with the duress code would allow more guesses at the real code.
        compared_digests = case when coalesce(p_cancel_code, p_duress_code) is null then s.compared_digests else '{}' end,
        reset_due_at = case when p_cancel_code is null then s.reset_due_at end
    where s.user_id = p_user_id;
    return core.my_alert_settings(p_user_id);
end
$$;

comment on function core.set_alert_settings(uuid, integer, text, text, text) is
'Changes a user''s SOS settings and returns them. A null argument leaves its setting unchanged. An empty p_duress_code removes that code, and an empty p_cancel_code removes both. Any p_cancel_code cancels a scheduled reset. If a cancel code is set, p_current_code must be accepted (core.try_code). The duress code changes the settings in the same way, but keeps the real ones until the real code is entered anywhere.';
grant execute on function core.set_alert_settings(uuid, integer, text, text, text) to saferoute_api;

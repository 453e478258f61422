create or replace function core.reset_due_codes(p_now timestamptz, p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id uuid;
    v_is_due boolean;
    v_count integer := 0;
begin
    for v_user_id in
        select s.user_id from core.alert_settings as s
        where (s.reset_due_at is not null or s.is_reset_held) and (
            s.reset_due_at <= p_now and not core.shows_open_alert(s.user_id, null)
            or s.is_reset_held
            and (s.kept_cancel_digest is null or not exists (select from core.open_duress_alerts(s.user_id)))
        )
        order by s.is_reset_held, s.reset_due_at
        limit 200
    loop
        continue when not core.lock_walker(v_user_id, 'try');
        -- First remove the codes only from the walker's side, as the duress code would. Without the kept code, whoever
        -- holds the phone could end a hidden alert, and the contacts would be told that all is well.
        update core.alert_settings as s set
            countdown_s = 0, cancel_code_digest = null, duress_code_digest = null, wrong_codes = 0, wrong_code_at = null,
            reset_due_at = null, changed_at = now(), is_reset_held = true, compared_digests = '{}',
            kept_countdown_s = case when s.kept_cancel_digest is null then s.countdown_s else s.kept_countdown_s end,
            kept_duress_digest = case when s.kept_cancel_digest is null then s.duress_code_digest else s.kept_duress_digest end,
            kept_cancel_digest = coalesce(s.kept_cancel_digest, s.cancel_code_digest)
        where s.user_id = v_user_id and s.reset_due_at <= p_now and not core.shows_open_alert(v_user_id, null);
        v_is_due := found;
        update core.alert_settings as s set
            is_reset_held = false, kept_countdown_s = null, kept_cancel_digest = null, kept_duress_digest = null, kept_guesses = 0
        where s.user_id = v_user_id and s.is_reset_held
            and (s.kept_cancel_digest is null or not exists (select from core.open_duress_alerts(v_user_id)));
        if v_is_due then
            perform ops.report_access(v_user_id, 'codes_removed');
        end if;
        v_count := v_count + 1;
        exit when v_count >= p_limit;
    end loop;
    return v_count;
end
$$;

comment on function core.reset_due_codes(timestamptz, integer) is
'Removes the codes and the countdown of up to p_limit users whose reset is due, and returns their number. A reset waits while the user can see an open alert. During a hidden alert it seems to happen on time, and is completed when that alert has ended.';

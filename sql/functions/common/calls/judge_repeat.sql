create or replace function core.judge_repeat(
    p_rule core.repeat_rules,
    p_digest bytea,
    p_subject_id uuid,
    out first_sent_at timestamptz,
    out doubted_until timestamptz,
    out is_overtaken boolean
) returns record
language plpgsql stable parallel safe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
declare
    -- Obeying a stale all-clear ends a real alarm. A stale change costs less, and is often made again on purpose.
    v_is_all_clear constant boolean := p_rule.topic = 'alert';
    v_remembered_for constant interval := case when v_is_all_clear then interval '24 hours' else '15 minutes' end;
    v_retried_for constant interval := case when v_is_all_clear then interval '5 minutes' else '1 minute' end;
    v_caller_id constant uuid := core.current_caller_id();
begin
    select max(k.created_at) into first_sent_at
    from core.idempotency_keys as k
    where
        k.caller_id = v_caller_id and k.digest = p_digest and k.idempotency_key like 'supplied %'
        and k.created_at > now() - v_remembered_for and coalesce(k.status < '400', true);
    doubted_until := first_sent_at + v_retried_for;
    is_overtaken := false;
    if first_sent_at is not null and not v_is_all_clear then
        is_overtaken := exists (
            select from core.idempotency_keys as k
            inner join core.repeat_rules as r on k.endpoint = r.endpoint
            where
                k.caller_id = v_caller_id and k.created_at > first_sent_at and coalesce(k.status < '400', true)
                and r.topic = p_rule.topic and k.subject_id is not distinct from p_subject_id
        );
    end if;
end
$$;

comment on function core.judge_repeat(core.repeat_rules, bytea, uuid) is
'States the rule for a call without an Idempotency-Key: if it equals an earlier one, it counts as made at that one''s '
'time, first_sent_at, and so undoes nothing newer. is_overtaken says whether the caller has since changed the same '
'thing; the functions of alerts look for bad news themselves. A client may retry several times until doubted_until. A '
'copy that comes later becomes the original of the next, so one more tap makes the call on purpose.';
grant execute on function core.judge_repeat(core.repeat_rules, bytea, uuid) to authenticator;

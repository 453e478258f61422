create or replace function ops.record_late_answer(p_alert core.alerts, p_code text, p_state text) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_key constant jsonb := jsonb_build_object('alert_id', p_alert.alert_id);
    v_event text;
begin
    if p_alert.is_duress or to_regclass('core.decisions') is null or to_regclass('core.manual_rows') is null then
        return;
    end if;
    perform from core.manual_rows as m
    where m.table_name = 'alerts' and m.row_key = v_key and m.fields #> '{ended_at,0}' = 'null'
        -- The first answer counts, because a code from an app's queue must not take back a duress code.
        and not exists (select from core.decisions as d where d.table_name = 'late_answers' and d.row_key = v_key);
    if found then
        v_event := case core.try_code(p_alert.user_id, p_code) when 'right' then p_state else 'duress_code' end;
        perform core.store_decision(
            'late_answers', v_key, p_alert.user_id, 'add',
            jsonb_build_object('event', v_event, 'shown', p_state, 'news', p_alert.news)
        );
    end if;
end
$$;

comment on function ops.record_late_answer(core.alerts, text, text) is
'Records a walker''s cancel or all-clear, whose code was accepted, if a manual statement had already closed the alert. '
'core.apply_late_answer applies it when that statement is undone.';
grant execute on function ops.record_late_answer(core.alerts, text, text) to saferoute_api;

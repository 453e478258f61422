create or replace function core.apply_late_answer(p_alert_id uuid) returns core.alerts
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_alert_id);
    v_event text;
    v_shown text;
begin
    select d.fields #>> '{event,1}', d.fields #>> '{shown,1}' into v_event, v_shown
    from core.decisions as d
    where d.table_name = 'late_answers' and d.row_key = jsonb_build_object('alert_id', p_alert_id)
        and d.fields #> '{news,1}' = to_jsonb(v_alert.news);
    if not found or v_alert.ended_at is not null then
        return v_alert;
    end if;
    perform core.add_inbox_entries(array[core.inbox_entry(v_alert, v_alert.user_id, v_shown, '{}')]);
    return core.apply_alert_event(v_alert, v_event, 'walker', jsonb_build_object('shown', v_shown));
end
$$;

comment on function core.apply_late_answer(uuid) is
'Applies the answer of ops.record_late_answer to a reopened alert, unless it has newer bad news. Returns the alert.';

create or replace function core.make_end_final(p_alert_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.alerts as a set ended_by_role = 'walker' where a.alert_id = p_alert_id;
    -- Her all-clear wakes the contacts only if words since the end have given them reason to doubt the first one.
    update core.alerts as a set news = a.news + 1, notice_at = clock_timestamp(), ended_by = null
    where a.alert_id = p_alert_id and a.notice_at > a.ended_at;
    perform core.schedule_review(p_alert_id, clock_timestamp()) where found;
    perform core.append_alert_event(p_alert_id, 'resolved', null, '{"by": "walker"}');
end
$$;

comment on function core.make_end_final(uuid) is
'Makes the end of an alert that a contact has closed the walker''s own, so that nobody can reopen it and her silence '
'ends. The caller must have locked the walker and checked her code.';
grant execute on function core.make_end_final(uuid) to saferoute_api;

create or replace function core.report_incident(
    p_user_id uuid, p_report_id uuid, p_kind text, p_position geometry, p_occurred_at timestamptz, p_note text
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_most_a_day constant integer := 10;
    v_note constant text := core.incident_note(p_note);
    v_report core.incident_reports;
begin
    if p_report_id is null then
        perform core.fail('SR018', 'report_id is missing. Send a new UUID.');
    end if;
    select r.* into v_report from core.incident_reports as r where r.report_id = p_report_id and r.user_id = p_user_id;
    if not found then
        if not exists (select from core.incident_kinds as k where k.kind = p_kind) then
            perform core.fail('SR150', (select string_agg(k.kind, ', ' order by k.kind) from core.incident_kinds as k));
        end if;
        perform core.city_at(p_position);
        -- Accept times up to ten minutes in the future, because a phone's clock may be fast.
        if not coalesce(p_occurred_at between now() - interval '30 days' and now() + interval '10 minutes', false) then
            perform core.fail('SR152', format('occurred_at is %s, now it is %s', coalesce(p_occurred_at::text, 'null'), now()));
        end if;
        if (
            select count(*) from core.incident_reports as r
            where r.user_id = p_user_id and r.reported_at > now() - interval '1 day'
        ) >= v_most_a_day then
            perform core.fail('SR153', format('%s in 24 hours', v_most_a_day));
        end if;
        insert into core.incident_reports as r (report_id, user_id, kind, geom, occurred_at, note)
        values (p_report_id, p_user_id, p_kind, p_position, p_occurred_at, v_note)
        on conflict (report_id) do nothing
        returning r.* into v_report;
        if not found then -- A concurrent retry inserted the report first, or the id belongs to another user.
            select r.* into v_report from core.incident_reports as r where r.report_id = p_report_id and r.user_id = p_user_id;
        end if;
    end if;
    if v_report.report_id is null or (
        v_report.state <> 'withdrawn' -- A withdrawn report has no details left to compare.
        and (v_report.kind, v_report.geom, v_report.occurred_at, v_report.note) is distinct from (p_kind, p_position, p_occurred_at, v_note)
    ) then
        perform core.fail('SR151', format('report %s', p_report_id));
    end if;
    return core.incident_summary(v_report);
end
$$;

comment on function core.report_incident(uuid, uuid, text, geometry, timestamptz, text) is
'Stores a user''s incident report for moderation. Repeating the call returns the report''s current state. Raises SR151 if the id belongs to a different report, and SR153 after 10 reports in 24 hours.';
grant execute on function core.report_incident(uuid, uuid, text, geometry, timestamptz, text) to saferoute_api;

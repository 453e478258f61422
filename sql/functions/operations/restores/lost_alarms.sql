create or replace function core.lost_alarms(p_table text) returns setof jsonb
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_problem constant text := 'the deleted row is newer than the copy. Try to reach its walker';
begin
    if p_table = 'alerts' and to_regclass('core.alert_recipients') is not null then
        return query select distinct jsonb_build_object(
            'row', jsonb_build_object('alert_id', r.alert_id), 'user_id', r.user_id, 'problem', v_problem
        )
        from core.alert_recipients as r
        where not exists (select from core.alerts as a where a.alert_id = r.alert_id);
    elsif p_table = 'watches' and to_regclass('core.journey_events') is not null then
        return query select jsonb_build_object('user_id', j.user_id, 'problem', v_problem)
        from core.journeys as j
        where j.ended_at is null
            and exists (select from core.journey_events as e where e.journey_id = j.journey_id and e.event = 'state')
            and not exists (select from core.watches as w where w.journey_id = j.journey_id);
    end if;
end
$$;

comment on function core.lost_alarms(text) is
'Returns a refusal for each recent alert or watch that p_table lacks although other tables know it. A drop fires no '
'trigger, so those traces are all that is left.';

create or replace function core.alert_facts(p_user_id uuid, p_journey_id uuid) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return core.with_walk_notes(jsonb_build_object('phone', (select u.phone from core.users as u where u.user_id = p_user_id), 'walk', (
        select core.planned_route(j.journey_id, 'exact') || jsonb_build_object(
            'start', case when core.is_place(st_x(j.origin), st_y(j.origin)) then array[st_x(j.origin), st_y(j.origin)] end,
            'is_riding', exists (select from core.watches as w where w.journey_id = j.journey_id and w.is_riding),
            'started_at', j.started_at
        )
        from core.journeys as j
        where j.journey_id = p_journey_id
    )), (select to_jsonb(w.kept_notes || w.note) from core.watches as w where w.journey_id = p_journey_id));
end
$$;

comment on function core.alert_facts(uuid, uuid) is
'Returns the value of core.alerts.kept_facts for an alert of this walker on this walk, which may be null.';
grant execute on function core.alert_facts(uuid, uuid) to saferoute_api, saferoute_tasks;

create or replace function core.call_content(p_call core.alerts, p_left_out text[]) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return jsonb_build_object(
        'cause', p_call.cause, 'journey_id', p_call.journey_id, 'lon', st_x(p_call.geom), 'lat', st_y(p_call.geom),
        'accuracy_m', p_call.accuracy_m, 'position_at', p_call.position_at, 'pressed_at', p_call.pressed_at,
        'message', p_call.message, 'silent', p_call.is_silent, 'drill', p_call.is_drill, 'told_from', p_call.due_at, 'left_out', p_left_out,
        'contacts', (select count(*) from core.contacts as c where c.user_id = p_call.user_id and c.state = 'accepted')
    );
end
$$;

comment on function core.call_content(core.alerts, text[]) is
'Returns what the ledger records of a call for help.';
grant execute on function core.call_content(core.alerts, text[]) to saferoute_api, saferoute_tasks;

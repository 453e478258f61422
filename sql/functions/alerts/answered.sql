create or replace function core.answered(p_delivery core.alert_deliveries, p_result text) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'result', p_result, 'language', p_delivery.language, 'from_name', p_delivery.from_name, 'drill', a.is_drill
)
from core.alerts as a
where a.alert_id = p_delivery.alert_id
$$;

comment on function core.answered(core.alert_deliveries, text) is
'Returns the data needed to word the response to a contact''s SMS reply or keypress. It holds the result (acknowledged, ended or not_understood), the language, the walker''s name and whether the alert is a drill.';
revoke all on function core.answered(core.alert_deliveries, text) from public;
grant execute on function core.answered(core.alert_deliveries, text) to saferoute_tasks;

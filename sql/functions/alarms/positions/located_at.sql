create or replace function core.located_at(p_alert_id uuid) returns timestamptz
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (select min(e.at) from core.alert_events as e where e.alert_id = p_alert_id and e.event = 'located');
end
$$;

comment on function core.located_at(uuid) is
'Returns when an SOS that came without a fresh position got one (core.locate_alerts), or null.';
grant execute on function core.located_at(uuid) to saferoute_api, saferoute_tasks;

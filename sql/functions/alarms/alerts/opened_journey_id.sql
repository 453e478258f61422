create or replace function core.opened_journey_id() returns uuid
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert_id uuid := core.opened_alert_id();
begin
    if v_alert_id is null then
        return null;
    end if;
    return (select a.journey_id from core.alerts as a where a.alert_id = v_alert_id and a.ended_at is null);
end
$$;

comment on function core.opened_journey_id() is
'Returns the id of the walk that belongs to the alert of core.opened_alert_id. Returns null if there is no such alert or it has ended.';
grant execute on function core.opened_journey_id() to saferoute_api;

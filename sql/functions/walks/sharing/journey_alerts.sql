create or replace function live.journey_alerts(p_journey_ids uuid[]) returns table (journey_id uuid, alert text)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select j.journey_id, core.shown_alert(j) from core.journeys as j where j.journey_id = any(p_journey_ids)
$$;

comment on function live.journey_alerts(uuid[]) is
'Returns the field "alert" of each walk''s snapshot, so that a gateway can tell watchers when it changes.';
alter function live.journey_alerts(uuid[]) owner to saferoute_live;
grant execute on function live.journey_alerts(uuid[]) to authenticator;

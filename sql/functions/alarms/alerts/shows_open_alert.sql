create or replace function core.shows_open_alert(p_user_id uuid, p_journey_id uuid) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select exists (
            select from core.shown_open_alerts as a
            where a.user_id = p_user_id and (p_journey_id is null or a.journey_id = p_journey_id) and not a.is_drill
        )
    );
end
$$;

comment on function core.shows_open_alert(uuid, uuid) is
'Returns whether the walker can see an open alert for this walk, or for any walk if p_journey_id is null. Drills do not count.';
grant execute on function core.shows_open_alert(uuid, uuid) to saferoute_api, saferoute_tasks;

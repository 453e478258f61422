create or replace function core.walk_time_zone(p_watch core.watches) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select coalesce((core.place_at(coalesce(p_watch.last_position, j.origin))).time_zone, j.time_zone)
        from core.journeys as j
        where j.journey_id = p_watch.journey_id
    );
end
$$;
comment on function core.walk_time_zone(core.watches) is
'Returns the time zone for messages about a watched walk: that of her city, or else that of her phone, or else null.';
grant execute on function core.walk_time_zone(core.watches) to saferoute_api, saferoute_tasks;

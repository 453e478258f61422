create or replace function core.walker_emergency_number(p_user_id uuid) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return coalesce(
        (
            select f.emergency_number from core.watches as w inner join core.journeys as j using (journey_id),
                core.local_facts(coalesce(w.last_position, j.origin), j.time_zone) as f
            where w.user_id = p_user_id and w.ended_at is null and w.state <> 'planned'
            order by w.starts_at desc
            limit 1
        ),
        (
            select f.emergency_number from core.shown_alerts as a, core.local_facts(a.geom, a.time_zone) as f
            where a.user_id = p_user_id and a.ended_at is null and not a.is_drill
            order by a.raised_at desc
            limit 1
        )
    );
end
$$;

comment on function core.walker_emergency_number(uuid) is
'Returns the emergency number at the place of a walker''s running watch, or else of her open alert, or else null.';
grant execute on function core.walker_emergency_number(uuid) to saferoute_tasks;

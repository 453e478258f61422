create or replace function ops.activity() returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.require_operator();
    return json_build_object(
        'walks', (
            select json_build_object(
                'under_way', count(*),
                'unwatched', (
                    -- Count an unwatched journey only during its first day, because a journey that the app abandons is
                    -- never ended and would be counted for ever.
                    select count(*) from core.journeys as j
                    where j.ended_at is null and j.started_at > now() - interval '1 day' and j.erasing_since is null
                        and not exists (select from core.watches as o where o.journey_id = j.journey_id)
                ),
                'warned', count(*) filter (where w.state in ('late', 'overdue')),
                'in_alarm', count(*) filter (where w.state = 'alarm')
            )
            from core.watches as w
            -- Find the open watches through the index on next_look_at, because the column "state" has no index.
            -- next_look_at is null only after a watch has ended.
            where w.next_look_at is not null and w.state <> 'planned'
        ),
        'alerts', (
            select json_build_object(
                'open', count(*),
                'unanswered', count(*) filter (where a.state = 'active'),
                'unanswered_since', min(a.raised_at) filter (where a.state = 'active')
            )
            from core.alerts as a
            where coalesce(a.ended_at, 'infinity') = 'infinity' and not a.is_drill
        )
    );
end
$$;

comment on function ops.activity() is
'Count the watched walks under way, the unwatched walks that began within a day and have not ended, and the open alerts except drills. The result names no person and no place.';
grant execute on function ops.activity() to operator, saferoute_api;

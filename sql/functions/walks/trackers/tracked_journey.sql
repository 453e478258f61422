create or replace function core.tracked_journey(p_user_id uuid) returns table (journey_id uuid, started_at timestamptz)
language sql stable parallel safe security invoker
as $$
select j.journey_id, j.started_at
from core.journeys as j
left join lateral (
    -- OFFSET 0 forces one index lookup per journey. Without it, the planner could choose a hash join that reads all
    -- watches.
    select i.journey_id, i.ended_at from core.watches as i where i.journey_id = j.journey_id offset 0
) as w on true
-- num_nonnulls rules out the index of all open walks, which looks empty after a quiet hour.
where j.user_id = p_user_id and num_nonnulls(j.erasing_since, j.ended_at) = 0 and w.ended_at is null
    and j.started_at > now() - interval '7 days'
    and (j.started_at > now() - interval '1 day' or w.journey_id is not null)
order by j.started_at desc
limit 1
$$;

comment on function core.tracked_journey(uuid) is
'Returns the walk to which a user''s trackers add positions, or no row. This is their newest walk that has neither ended nor arrived. Trackers send all day, so a walk that nobody ends stops receiving their positions after a day, or after a week if it is watched. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tracked_journey(uuid) to saferoute_ingest, saferoute_tasks;

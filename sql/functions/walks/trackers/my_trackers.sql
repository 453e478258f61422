create or replace function core.my_trackers(p_user_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(core.tracker_summary(t) order by t.added_at, t.tracker_id), '[]')
from core.trackers as t
where t.user_id = p_user_id and t.revoked_at is null
$$;

comment on function core.my_trackers(uuid) is 'Returns a user''s trackers, oldest first.';
grant execute on function core.my_trackers(uuid) to saferoute_api;

create or replace function core.my_incident_reports(p_user_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(core.incident_summary(r) order by r.reported_at desc, r.report_id), '[]')
from core.incident_reports as r
where r.user_id = p_user_id and r.expires_at > now()
$$;

comment on function core.my_incident_reports(uuid) is 'Returns the incidents that a user has reported, newest first.';
grant execute on function core.my_incident_reports(uuid) to saferoute_api;

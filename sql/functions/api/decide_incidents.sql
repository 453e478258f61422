create or replace function api.decide_incidents(
    report_ids uuid[], state text, reason text default null, decisions_seen integer[] default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(to_json(d)), '[]')
from (select nullif(current_setting('request.jwt.claims', true), '')::json as claims) as t
cross join lateral ops.decide_incidents(
    report_ids, decide_incidents.state, reason, coalesce(t.claims ->> 'name', t.claims ->> 'sub', 'web_operator'),
    decisions_seen
) as d
$$;

comment on function api.decide_incidents(uuid[], text, text, integer[]) is
'Accept or refuse reported incidents, or undo a decision with the state `waiting`. Either all reports are changed or none. A refusal needs a `reason`, which the reporter can read. In `decisions_seen`, send the length of each report''s `decisions` from incidents_to_moderate, so that the call fails with SR155 if a colleague has decided meanwhile. The response lists the reports that changed.';
alter function api.decide_incidents(uuid[], text, text, integer[]) owner to saferoute_api;
grant execute on function api.decide_incidents(uuid[], text, text, integer[]) to web_operator;

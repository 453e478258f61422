create or replace function api.incidents_to_moderate(state text default 'waiting', most integer default 100) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.incidents_to_moderate(incidents_to_moderate.state, most)
$$;

comment on function api.incidents_to_moderate(text, integer) is
'List the incidents that users have reported. `state` selects `waiting`, `accepted` or `refused` reports. Reports that lie close together share the same number in the field `place`. The reporters are not identified.';
alter function api.incidents_to_moderate(text, integer) owner to saferoute_api;
grant execute on function api.incidents_to_moderate(text, integer) to web_operator;

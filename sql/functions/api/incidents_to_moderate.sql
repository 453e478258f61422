create or replace function api.incidents_to_moderate(
    state text default 'waiting', most integer default 100, skip integer default 0
) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.incidents_to_moderate(incidents_to_moderate.state, most, incidents_to_moderate.skip)
$$;

comment on function api.incidents_to_moderate(text, integer, integer) is
'List the incidents that users have reported. `state` selects `waiting`, `accepted` or `refused` reports, and `total` '
'counts them. Waiting reports come place by place, the oldest first, and the others with the newest decision first. '
'For a further page, `skip` those that you have. Within one state, reports that lie close together share the same '
'number in the field `place`. The reporters are not identified.';
alter function api.incidents_to_moderate(text, integer, integer) owner to saferoute_api;
grant execute on function api.incidents_to_moderate(text, integer, integer) to web_operator;

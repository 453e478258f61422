create or replace function api.warning_by_link(token text) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.warning_by_link(token)
$$;

comment on function api.warning_by_link(text) is
'Read a warning with its link, without signing in. state is warned, watching, alarm or ended. due_at is the deadline of a warning, or else the time of the next check. can_end is false for an SOS that only the app can end.';
alter function api.warning_by_link(text) owner to saferoute_api;
grant execute on function api.warning_by_link(text) to web_anon, authenticated;

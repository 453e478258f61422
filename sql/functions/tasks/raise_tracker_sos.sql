create or replace function tasks.raise_tracker_sos(
    p_digest bytea, p_sent_at timestamptz, p_pressed_at timestamptz, p_point json, out alert json, out publications text
)
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select a.alert, '[' || nullif(current_setting('response.publications', true), '') || ']'
from core.raise_tracker_sos(p_digest, p_sent_at, p_pressed_at, p_point) as a (alert)
$$;

comment on function tasks.raise_tracker_sos(bytea, timestamptz, timestamptz, json) is
'Raises an SOS that came from a tracker app; see core.raise_tracker_sos. publications holds the events to send to clients that follow the walk live, as in core.call.';
alter function tasks.raise_tracker_sos(bytea, timestamptz, timestamptz, json) owner to saferoute_tasks;
grant execute on function tasks.raise_tracker_sos(bytea, timestamptz, timestamptz, json) to authenticator;

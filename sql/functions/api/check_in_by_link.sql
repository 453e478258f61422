create or replace function api.check_in_by_link(
    token text,
    answer text default 'ok',
    code text default null,
    lon float8 default null,
    lat float8 default null,
    accuracy_m real default null,
    as_of timestamptz default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.check_in_by_link(token, answer, code, lon, lat, accuracy_m, as_of)
$$;

comment on function api.check_in_by_link(text, text, text, float8, float8, real, timestamptz) is
'Answer a warning with its link, without signing in. token is the part of the link after #. The answer ok checks you in, more_time also gives you 15 minutes, help raises an SOS, and home ends the walk and its alarm. Send code with home if `needs_code` is true, and `as_of` from the response that you have shown: after a later SOS, the answer ends nothing. Send your position with help and with a code. result is checked_in, walk_ended, or alarm_raised if your contacts have been alerted. The other fields are those of warning_by_link.';
alter function api.check_in_by_link(text, text, text, float8, float8, real, timestamptz) owner to saferoute_api;
grant execute on function api.check_in_by_link(text, text, text, float8, float8, real, timestamptz) to web_anon, authenticated;

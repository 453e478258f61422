create or replace function ops.incidents_to_moderate(p_state text, p_most integer) returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    perform core.require_operator();
    if coalesce(p_state, '') not in ('waiting', 'accepted', 'refused') then
        perform core.fail('SR018', format('state must be waiting, accepted or refused, not %L.', left(p_state, 40)));
    elsif not coalesce(p_most between 1 and 1000, false) then
        perform core.fail('SR018', format('The argument "most" must be 1 to 1,000, not %s.', p_most));
    end if;
    return json_build_object(
        'waiting', (select count(*) from core.incident_reports as r where r.state = 'waiting'),
        'manual', 'how-to/moderate-reports',
        'incidents', (
            select coalesce(json_agg(json_build_object(
                'report_id', r.report_id, 'state', r.state, 'kind', r.kind, 'meaning', k.meaning, 'city', r.city,
                'local_time', to_char(r.local_time, 'YYYY-MM-DD"T"HH24:MI'), 'note', r.note, 'lon', r.lon, 'lat', r.lat,
                'doubts', r.doubts, 'place', r.place, 'crimes_nearby', ops.crimes_around_incident(r.report_id),
                'reason', r.reason, 'reported_at', r.reported_at, 'decisions', r.decisions
            ) order by r.place, r.reported_at, r.report_id), '[]')
            from (
                select i.*, dense_rank() over (order by i.group_since, i.group_id) as place
                from ops.incident_reports as i
                where i.state = p_state
                order by i.group_since, i.group_id, i.reported_at, i.report_id
                limit p_most
            ) as r
            inner join core.incident_kinds as k on k.kind = r.kind
        )
    );
end
$$;

comment on function ops.incidents_to_moderate(text, integer) is
'Return up to p_most incident reports in the state p_state, and the total number that wait for moderation. Reports that are close together have the same value of place.';
grant execute on function ops.incidents_to_moderate(text, integer) to operator, saferoute_api;

create or replace function ops.incidents_to_moderate(p_state text, p_most integer, p_skip integer default 0)
returns json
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
    elsif not coalesce(p_skip >= 0, false) then
        perform core.fail('SR018', format('The argument "skip" must be 0 or more, not %s.', p_skip));
    end if;
    return json_build_object(
        'waiting', (select count(*) from core.incident_reports as r where r.state = 'waiting'),
        'total', (select count(*) from core.incident_reports as r where r.state = p_state),
        'manual', 'how-to/moderate-reports',
        'incidents', (
            select coalesce(json_agg(json_build_object(
                'report_id', r.report_id, 'state', r.state, 'kind', r.kind, 'meaning', k.meaning, 'city', r.city,
                'local_time', to_char(r.local_time, 'YYYY-MM-DD"T"HH24:MI'), 'note', r.note, 'lon', r.lon, 'lat', r.lat,
                'doubts', r.doubts, 'place', r.place, 'crimes_nearby', ops.crimes_around_incident(r.report_id),
                'place_name', core.place_in_words(core.place_at(p.geom), p.geom, null, 'en'),
                'reports_at_place', r.reports_at_place,
                'reason', r.reason, 'reported_at', r.reported_at, 'decisions', r.decisions
            ) order by r.number), '[]')
            from (
                select
                    i.*,
                    dense_rank() over (order by i.group_since, i.group_id) as place,
                    count(*) over (partition by i.group_id) as reports_at_place,
                    -- Waiting reports have no time of decision, and so are ordered by their places.
                    row_number() over (
                        order by i.decided_at desc, i.group_since, i.group_id, i.reported_at, i.report_id
                    ) as number
                from ops.incident_reports as i
                where i.state = p_state
                order by number
                limit p_most offset p_skip
            ) as r
            inner join core.incident_kinds as k on k.kind = r.kind
            cross join lateral st_point(r.lon, r.lat, 4326) as p (geom)
        )
    );
end
$$;

comment on function ops.incidents_to_moderate(text, integer, integer) is
'Return up to p_most incident reports in the state p_state after the first p_skip, with the number in that state and '
'the number that wait for moderation. Reports that are close together have the same value of place.';
grant execute on function ops.incidents_to_moderate(text, integer, integer) to operator, saferoute_api;

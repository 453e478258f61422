create or replace function core.quarantine_points(
    p_user_id uuid,
    p_journey core.journeys,
    p_points json,
    p_readable json,
    p_unreadable bigint[],
    p_near box,
    p_times tstzmultirange
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_most constant integer := 20000;
    v_room integer;
    v_quarantined json;
begin
    select v_most - count(*) into v_room
    from (select from core.point_quarantine as q where q.user_id = p_user_id and q.reason <> 'period' limit v_most) as held;

    with judged as (
        select
            p.*,
            case
                when p.nth = any(p_unreadable) then 'unreadable'
                else core.point_problem(p.recorded_at, p.lon, p.lat, now(), p_journey.ended_at, p_near, p_times)
            end as reason
        from core.read_points(p_readable) as p
    ),

    kept as (
        insert into core.point_quarantine (journey_id, user_id, reason, point, digest, recorded_at)
        select
            p_journey.journey_id,
            p_user_id,
            j.reason,
            case
                when octet_length(e.point::text) <= 1024 then e.point
                when j.reason = 'unreadable' then json_build_object(
                    'shortened_from_bytes', octet_length(e.point::text), 'beginning', left(e.point::text, 240)
                )
                -- Keep the parsed values of an oversized point, so that it can still be stored later.
                else json_build_object(
                    'recorded_at', j.recorded_at, 'lon', j.lon, 'lat', j.lat, 'speed_mps', j.speed_mps,
                    'accuracy_m', j.accuracy_m, 'battery_pct', j.battery_pct,
                    'shortened_from_bytes', octet_length(e.point::text)
                )
            end,
            md5(e.point::text)::uuid,
            j.recorded_at
        from (
            select a.*, count(*) filter (where a.reason <> 'period') over (order by a.nth) as number
            from judged as a
            where a.reason is not null
        ) as j
        inner join json_array_elements(p_points) with ordinality as e (point, nth) on e.nth = j.nth
        -- If a point's only problem is a missing partition, quarantine it even when the user's quarantine is full,
        -- because the point itself is valid.
        where j.reason = 'period' or j.number <= v_room
        on conflict do nothing
    )

    select json_agg(json_build_object('index', j.nth - 1, 'reason', j.reason) order by j.nth)
    into v_quarantined
    from judged as j
    where j.reason is not null;
    return coalesce(v_quarantined, '[]');
end
$$;

comment on function core.quarantine_points(uuid, core.journeys, json, json, bigint[], box, tstzmultirange) is
'Writes the points of a batch that core.ingest did not store to core.point_quarantine. Returns the index (from 0) and reason of each. p_times are the time ranges of the existing partitions, or null if every point had a partition. It is idempotent. A point of more than 1 kB is shortened. Once a user has 20,000 invalid points in the quarantine, further ones are returned but not stored.';
grant execute on function core.quarantine_points(uuid, core.journeys, json, json, bigint[], box, tstzmultirange) to saferoute_api;

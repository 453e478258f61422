create or replace function core.retimed_points(
    p_user_id uuid, p_source_id uuid, p_device_id uuid, p_points json, p_now timestamptz, p_queued tstzrange
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_is_followed constant boolean := exists (select from core.phone_clocks as c where c.source_id = p_source_id);
    v_readable json := p_points;
    v_newest_at timestamptz;
    v_newest record;
    v_geom geometry;
    v_correction interval;
begin
    begin
        -- The last point is nearly always the newest, and spares us from parsing the batch twice.
        select p.recorded_at into v_newest_at from core.read_points(json_build_array(p_points -> -1)) as p;
        if not (v_is_followed or core.is_clock_in_doubt(v_newest_at, p_now, p_queued)) then
            return p_points;
        end if;
        select p.* into v_newest from core.read_points(p_points) as p order by p.recorded_at desc nulls last limit 1;
    exception when data_exception then
        v_readable := (core.readable_points(p_points)).readable;
        select p.* into v_newest from core.read_points(v_readable) as p order by p.recorded_at desc nulls last limit 1;
    end;
    v_newest_at := v_newest.recorded_at;
    -- A punctual call for help, or core.is_queue, has shown that this device's late positions are a queue.
    if exists (
        select from core.phone_clocks as c inner join core.alerts as a on c.user_id = a.user_id
        where c.user_id = p_user_id and c.device_id = p_device_id and c.is_proven
            and a.ended_at is null and a.raised_at <= c.heard_at
    ) then
        p_queued := '(,)';
    end if;
    if v_newest_at is null or not (v_is_followed or core.is_clock_in_doubt(v_newest_at, p_now, p_queued)) then
        return p_points;
    end if;
    if core.is_place(v_newest.lon, v_newest.lat) and core.position_quality(v_newest.accuracy_m) <> 'invalid' then
        v_geom := st_point(v_newest.lon, v_newest.lat, 4326);
    end if;
    v_correction := core.follow_clock(
        p_user_id, p_source_id, v_newest_at, p_now, p_queued, p_device_id, v_geom, v_newest.accuracy_m
    );
    return case when v_correction = '0' then p_points
        else core.moved_points(p_points, v_readable, '(,)', v_correction)
    end;
end
$$;

comment on function core.retimed_points(uuid, uuid, uuid, json, timestamptz, tstzrange) is
'Returns a batch of points with the times that our clock would have given them, as far as core.follow_clock knows. '
'The ids are those of core.phone_clocks, and p_queued that of core.is_clock_in_doubt.';
grant execute on function core.retimed_points(uuid, uuid, uuid, json, timestamptz, tstzrange)
to saferoute_api, saferoute_ingest;

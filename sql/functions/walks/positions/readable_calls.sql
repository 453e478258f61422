create or replace function core.readable_calls(p_calls json) returns json
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_call json;
    v_readable json [] := '{}';
begin
    for v_call in select e.call from json_array_elements(p_calls) as e (call) loop
        begin
            perform p.recorded_at, p.lon, p.lat, p.speed_mps, p.accuracy_m, p.battery_pct
            from json_to_record(v_call) as c (journey_id uuid, points json)
            cross join lateral core.read_points(c.points) as p;
            v_readable := v_readable || v_call;
        exception when data_exception then
            -- Use an empty object as a placeholder, so that the other calls keep their indexes.
            v_readable := v_readable || '{}'::json;
        end;
    end loop;
    return to_json(v_readable);
end
$$;

comment on function core.readable_calls(json) is
'Takes a JSON array with the bodies of several api.record_points calls, and returns it with every body that cannot be parsed replaced by an empty object. It needs one subtransaction per call, so use it only after storing all the calls together has failed.';
grant execute on function core.readable_calls(json) to saferoute_ingest;

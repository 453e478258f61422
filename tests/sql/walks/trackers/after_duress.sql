-- A tracker's status must not show which code has cancelled an SOS.
select plan(2);
create function pg_temp.result_after(p_n integer, p_code text) returns text language plpgsql as $$
begin
    perform tests.authenticate_as(tests.id(p_n));
    perform api.set_alert_settings(0, '1111', '9999'), api.add_tracker(tests.id(p_n), 'Phone'), api.start_journey(tests.id(p_n), -1.99, 51.21);
    perform api.raise_sos(tests.id(p_n), lon => -1.99, lat => 51.26);
    perform api.cancel_sos(tests.id(p_n), p_code);
    reset role;
    perform core.store_reports(array[t.digest], '{osmand}', '{f}', json_build_array(json_build_array(json_build_object(
        'recorded_at', clock_timestamp(), 'lon', -1.99, 'lat', 51.21
    )))) from core.trackers as t where t.tracker_id = tests.id(p_n);
    return api.my_trackers() #>> '{0,last_result}';
end
$$;

select is(pg_temp.result_after(1, '1111'), 'walk', 'a tracker far from a cancelled SOS feeds the walk');
select is(pg_temp.result_after(2, '9999'), 'walk', 'it does so after the duress code too');

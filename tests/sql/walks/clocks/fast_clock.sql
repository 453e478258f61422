-- A phone's clock is five minutes fast. Times are minutes since the walk began.
select plan(4);

select tests.zoe();
select api.start_journey(tests.id(1), -77.03, 38.9);
reset role;

create function pg_temp.stored_at(p_phone float8, p_server float8) returns numeric language plpgsql as $$
begin
    perform core.record_points(j.user_id, j.journey_id, json_build_array(json_build_object(
        'recorded_at', now() + p_phone * interval '1 minute', 'lon', -77.03, 'lat', 38.9 + p_phone / 1e4
    )), now() + p_server * interval '1 minute')
    from core.journeys as j;
    return (
        select round(extract(epoch from p.recorded_at - now()) / 60, 1) from core.journey_points as p
        where st_y(p.geom) = 38.9 + p_phone / 1e4
    );
end
$$;

select is(pg_temp.stored_at(5, 0), 0.0, 'a position from the future is moved to its arrival');
select is(pg_temp.stored_at(10, 5), 5.0, 'so is the first fresh one after an outage');
select is(pg_temp.stored_at(5.5, 5.5), 0.5, 'a retried one gets its true time, although it looks punctual');
select is(pg_temp.stored_at(7, 7), 7.0, 'a clock that was set right is believed');

-- The first message of an SOS names the best known position, even if the call brought an old or useless one.
select plan(6);
update core.site set sos_joins_within = '0';
create function pg_temp.told(p_age interval, p_accuracy_m real) returns text language plpgsql as $$
declare
    v_alert_id constant uuid := gen_random_uuid();
begin
    perform tests.zoe();
    perform api.raise_sos(
        v_alert_id, lon => -77.04, lat => 38.9, raised_at => clock_timestamp() - p_age, accuracy_m => p_accuracy_m
    );
    reset role;
    return (select core.message_facts(a, 'en') ->> 'lon' from core.alerts as a where a.alert_id = v_alert_id);
end
$$;

select tests.name_contacts();
select tests.zoe();
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9, started_at => now() - interval '20 minutes');
select is(pg_temp.told('2 hours', 5), '-77.04', 'an old position is better than none');
select tests.zoe();
select api.record_points('00000000-0000-7000-8000-000000000001', json_build_array(
    json_build_object('recorded_at', now() - interval '19 minutes', 'lon', -77.03, 'lat', 38.9, 'accuracy_m', 5)
));
select is(pg_temp.told('0', 3000), '-77.04', 'a useless position is better than one that she has left long ago');
select tests.zoe();
select api.record_points('00000000-0000-7000-8000-000000000001', json_build_array(
    json_build_object('recorded_at', now() - interval '10 seconds', 'lon', -77.031, 'lat', 38.901, 'accuracy_m', 5)
));
select is(pg_temp.told('2 hours', 5), '-77.031', 'the newest position of the walk replaces an old one');
select is(pg_temp.told('0', 3000), '-77.031', 'a fresh and good position of the walk replaces a useless one');
select is(pg_temp.told('0', 150), '-77.04', 'a poor position of the call is used');
select is(pg_temp.told('0', 5), '-77.04', 'a fresh and good position of the call is used');

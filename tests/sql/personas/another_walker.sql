-- A second signed-in user cannot see or change the first user's rows in any table.
select plan(14);

create function pg_temp.first() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;
create function pg_temp.second() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000002'::uuid$$;

-- Count the first user's rows that p_role can see in each table, under the JWT claims that the test has set.
create function pg_temp.rows_of_the_first(p_role text) returns table (relation text, number bigint)
language plpgsql as $$
declare
    v_table record;
begin
    for v_table in
        select u.relation::text as name, u.user_column from core.user_data as u
        where has_any_column_privilege(p_role, u.relation, 'select')
            and has_column_privilege(p_role, u.relation, u.user_column, 'select')
    loop
        relation := v_table.name;
        execute format('set local role %I', p_role);
        execute format('select count(*) from %s where %I = $1', v_table.name, v_table.user_column)
        into number using pg_temp.first();
        reset role;
        return next;
    end loop;
end
$$;
-- Count the first user's rows that a function could delete if it forgot to check the owner.
create function pg_temp.removed_of_the_first(p_role text) returns table (relation text, number bigint)
language plpgsql as $$
declare
    v_table record;
begin
    for v_table in
        select u.relation::text as name, u.user_column from core.user_data as u
        where has_table_privilege(p_role, u.relation, 'delete')
    loop
        relation := v_table.name;
        execute format('set local role %I', p_role);
        execute format('with gone as (delete from %s returning 1) select count(*) from gone', v_table.name) into number;
        reset role;
        return next;
    end loop;
end
$$;

select tests.authenticate_as(pg_temp.first());
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select api.record_points(
    '00000000-0000-7000-8000-000000000001',
    json_build_array(json_build_object('recorded_at', now(), 'lon', -77.03, 'lat', 38.9), '{}'::json)
);
select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë');
select api.raise_sos('00000000-0000-7000-8000-000000000001', '00000000-0000-7000-8000-000000000001');
select api.set_alert_settings(countdown_s => 5);
select api.add_webhook('00000000-0000-7000-8000-000000000001', 'https://hook.example/1');
reset role;

select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.first())::text, true);
select cmp_ok(
    (
        select count(*) from pg_temp.rows_of_the_first('saferoute_api')
        where number > 0
    ), '>=', 11::bigint,
    'the first user has rows in at least 11 tables'
);
select set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', pg_temp.second())::text, true);
select is_empty(
    $$select * from pg_temp.rows_of_the_first('saferoute_api') where number > 0$$, 'the second user''s requests see none of the first user''s rows'
);
select is_empty(
    $$select * from pg_temp.removed_of_the_first('saferoute_api') where number > 0$$, 'the second user''s requests can delete none of the first user''s rows'
);
select set_config('request.jwt.claims', '{"role":"web_anon"}', true);
select is_empty(
    $$select * from pg_temp.rows_of_the_first('saferoute_api') where number > 0$$, 'anonymous requests see none of the first user''s rows'
);

select tests.authenticate_as(pg_temp.second());
select throws_ok(
    $$select api.journey_track('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'the second user cannot read the first user''s track'
);
select throws_ok(
    $$select api.record_points('00000000-0000-7000-8000-000000000001', '[{"lon":1}]')$$, 'SR002', null, 'the second user cannot add points to the first user''s walk'
);
select throws_ok($$select api.end_journey('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'the second user cannot end the first user''s walk');
select is(api.my_journeys()::text, '[]', 'the second user''s list does not have the first user''s walk');
select is(api.my_contacts()::text, '[]', 'the second user''s list does not have the first user''s contact');
select throws_ok(
    $$select api.update_contact('00000000-0000-7000-8000-000000000001', address => '+442079460999')$$, 'SR050', null,
    'the second user cannot change the first user''s contact'
);
select throws_ok(
    $$select api.remove_contact('00000000-0000-7000-8000-000000000001')$$, 'SR050', null, 'the second user cannot remove the first user''s contact'
);

select is(
    api.cancel_sos('00000000-0000-7000-8000-000000000001') ->> 'code', 'SR090', 'the second user cannot cancel the first user''s SOS'
);
select is(api.alerts_since() ->> 'alerts', '[]', 'the second user''s inbox does not have the first user''s SOS');
select is(api.my_endpoints()::text, '[]', 'the second user does not see the first user''s webhook');

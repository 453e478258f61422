-- Helpers for the pgTAP tests. The first two set the role and JWT claims of the caller.
create schema tests;

create function tests.authenticate_as(p_user_id uuid) returns void
language sql volatile
as $$
select
    set_config('request.jwt.claims', json_build_object('role', 'authenticated', 'sub', p_user_id)::text, true),
    set_config('role', 'authenticated', true)
$$;

create function tests.call_anonymously() returns void
language sql volatile
as $$
select set_config('request.jwt.claims', '{"role":"web_anon"}', true), set_config('role', 'web_anon', true)
$$;

-- Return the parameters, template and language of the last message that was queued for an address.
create function tests.sent(p_address text) returns jsonb
language sql volatile security definer
set search_path = core, public
as $$
select m.parameters || jsonb_build_object('template', m.template, 'language', m.language)
from core.outbound_messages as m
where m.address = p_address
order by m.message_id desc
limit 1
$$;

-- Return the token of the link in that message, such as an invitation.
create function tests.sent_token(p_address text) returns text language sql as $$
select split_part(tests.sent(p_address) ->> 'link', '#', 2)
$$;

create function tests.count_sent() returns bigint
language sql volatile security definer
set search_path = core, public
as $$
select count(*) from core.outbound_messages
$$;

-- The next four functions read a role's privileges from the catalogue, so that objects added later are covered too.
create function tests.our_schemas() returns oid[]
language sql stable
as $$
select array_agg(n.oid) from pg_namespace as n
where n.nspname in ('api', 'auth', 'live', 'tasks', 'routing', 'tiles', 'core', 'ops', 'analytics', 'partman', 'pgmq')
$$;

create function tests.functions_of(p_role text) returns setof text
language sql stable
as $$
select p.oid::regproc::text from pg_proc as p
where p.pronamespace = any(tests.our_schemas())
    and has_schema_privilege(p_role, p.pronamespace, 'usage') and has_function_privilege(p_role, p.oid, 'execute')
$$;

create function tests.tables_of(p_role text) returns setof text
language sql stable
as $$
select c.oid::regclass::text from pg_class as c
where c.relnamespace = any(tests.our_schemas())
    and has_schema_privilege(p_role, c.relnamespace, 'usage')
    and case
        when c.relkind = 'S' then has_sequence_privilege(p_role, c.oid, 'usage, select, update')
        when c.relkind in ('r', 'p', 'v', 'm', 'f') then
            has_table_privilege(p_role, c.oid, 'select, insert, update, delete, truncate, references, trigger')
            or has_any_column_privilege(p_role, c.oid, 'select, insert, update, references')
    end
$$;

-- List the roles that a role may become, and the schemas in which it may create objects.
create function tests.powers_of(p_role text) returns setof text
language sql stable
as $$
select r.rolname::text from pg_roles as r where r.rolname <> p_role and pg_has_role(p_role, r.oid, 'member')
union all
select 'create in ' || n.nspname from pg_namespace as n
where n.nspname !~ '^pg_(temp|toast_temp)_' and has_schema_privilege(p_role, n.oid, 'create')
union all
select 'create in the database' where has_database_privilege(p_role, current_database(), 'create')
union all
select 'attributes' from pg_roles as r
where r.rolname = p_role and (r.rolsuper or r.rolcreaterole or r.rolcreatedb or r.rolbypassrls or r.rolreplication)
$$;

-- Run one request as the API does, switching to p_role. The session must be authorised as the API's login role.
create function tests.request(p_role text, p_statement text, p_read_only boolean default false, p_user_id uuid default null)
returns text
language sql volatile
as $$
select c.body
from core.call(
    p_role, p_read_only, json_strip_nulls(json_build_object('role', p_role, 'sub', p_user_id))::text,
    'POST', '/rpc/x', '{}', 'test', p_statement, '{}'
) as c
$$;

-- Run a statement that should fail with this SQLSTATE, and return the error's detail, which throws_ok cannot check.
create function tests.error_detail(p_statement text, p_sqlstate text) returns text language plpgsql as $$
declare
    v_detail text;
begin
    execute p_statement;
    return null;
exception when sqlstate 'SR000' then -- This matches the whole class of our own errors.
    if sqlstate <> p_sqlstate then
        raise;
    end if;
    get stacked diagnostics v_detail = pg_exception_detail;
    return v_detail;
end
$$;

grant usage on schema tests to public;

-- The people in the tests. Zoë is the walker. Her contacts are Mum (reached by phone, and with an account of her own),
-- Ben (by e-mail) and Joe (by phone).
create function tests.zoe() returns void language sql as $$select tests.authenticate_as('00000000-0000-4000-8000-000000000001')$$;
create function tests.mum() returns void language sql as $$select tests.authenticate_as('00000000-0000-4000-8000-000000000002')$$;
create function tests.name_contacts() returns void
language plpgsql
as $$
declare
    v_addresses text[] := '{+442079460123,ben@mail.example,+442079460125}';
    v_token text;
begin
    for n in 1..3 loop
        perform tests.zoe();
        perform api.add_contact(
            ('00000000-0000-7000-8000-00000000001' || n)::uuid, (array['Mum', 'Ben', 'Joe'])[n],
            case n when 2 then 'email' else 'sms' end, v_addresses[n], 'Zoë'
        );
        v_token := tests.sent_token(v_addresses[n]);
        perform tests.mum();
        perform api.accept_contact(v_token);
        if n = 1 then
            perform api.connect_contact(v_token);
        end if;
    end loop;
end
$$;
-- Give Zoë one contact, who accepts without an account, and raise her SOS. The role is reset afterwards.
create function tests.raise_sos_to(p_name text, p_channel text, p_address text) returns void language sql as $$
select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000011', p_name, p_channel, p_address, 'Zoë');
select tests.call_anonymously();
select api.accept_contact(tests.sent_token(p_address));
select tests.zoe();
select api.raise_sos('00000000-0000-7000-8000-000000000001', lon => -77.03, lat => 38.9);
reset role;
$$;
-- Simulate that this much time has passed, by moving the times of all alerts and deliveries into the past.
create function tests.pass(p_time interval) returns void language sql security definer set search_path = core, public as $$
update core.alerts set raised_at = raised_at - p_time, due_at = due_at - p_time;
update core.owed_messages set due_at = due_at - p_time;
update core.alert_settings set wrong_code_at = wrong_code_at - p_time;
update core.alert_deliveries set due_at = due_at - p_time, next_attempt_at = next_attempt_at - p_time;
$$;
-- List the deliveries of an alert as "contact channel tier kind state", such as "Mum sms 1 alert queued".
create function tests.deliveries(p_alert_id uuid) returns setof text language sql security definer
set search_path = core, public as $$
select concat_ws(' ', c.name, d.channel, d.tier, d.kind, d.state)
from core.alert_deliveries as d inner join core.contacts as c using (contact_id)
where d.alert_id = p_alert_id
order by d.tier, d.kind, c.name, d.channel
$$;
-- Simulate that workers have sent all due messages.
create function tests.send_due() returns void language sql security definer set search_path = core, public as $$
update core.alert_deliveries as d set state = 'sent', attempts = 1, sent_at = clock_timestamp()
where d.state = 'queued' and d.next_attempt_at <= clock_timestamp()
$$;
create function tests.escalate() returns integer language sql security definer as $$select tasks.escalate()$$;
-- Do the workers' job: send everything that is due. Return the messages as "address template", with phone numbers cut
-- to their last two digits and calls marked. tests.last_message returns the newest claim for an address.
create table tests.claims (number serial, claim json);

create function tests.work() returns text[] language plpgsql security definer set search_path = core, public as $$
declare
    v_before integer := (select coalesce(max(number), 0) from tests.claims);
begin
    perform tasks.escalate();
    insert into tests.claims (claim)
    select c from core.due_deliveries(100) as d, tasks.claim_delivery(d) as c where c is not null;
    insert into tests.claims (claim)
    select c from core.outbound_messages as m, tasks.claim_message(m.message_id) as c
    where m.template <> 'contact_invitation' and c is not null;
    perform
        tasks.note_sent((claim ->> 'claim_id')::uuid, 'test', claim ->> 'claim_id'),
        tasks.note_message_sent((claim ->> 'claim_id')::uuid, 'test', claim ->> 'claim_id')
    from tests.claims where number > v_before;
    return array(
        select concat_ws(
            ' ', regexp_replace(claim ->> 'address', '^\+4420794601|@.*', ''), claim ->> 'template',
            case claim ->> 'channel' when 'voice' then 'call' end
        )
        from tests.claims where number > v_before order by 1
    );
end
$$;

create function tests.last_message(p_address text) returns json language sql security definer as $$
select claim from tests.claims where claim ->> 'address' = p_address order by number desc limit 1
$$;

-- Return the token of the link in the newest message to an address.
create function tests.link(p_address text) returns text language sql as $$select split_part(tests.last_message(p_address) #>> '{parameters,link}', '#', 2)$$;

-- Hand an SMS to the platform, and return the result.
create function tests.reply(p_from text, p_text text, p_id text default null) returns text language sql security definer as $$
select tasks.note_reply('twilio', p_from, p_text, '+15005550006', p_id) ->> 'result'
$$;

-- Give Zoë an account with a phone number that ends in 00.
create function tests.sign_up_zoe() returns void language sql security definer set search_path = core, pg_temp as $$
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values ('00000000-0000-4000-8000-000000000001', '+442079460100', now(), '$argon2id$', 'en')
$$;

-- List the events in an account's inbox after a sequence number.
create function tests.told(p_user_id uuid, p_seq bigint default 0) returns text[] language sql security definer
set search_path = core, public as $$
select array_agg(e.event order by e.sequence) from core.inbox_entries as e where e.user_id = p_user_id and e.sequence > p_seq
$$;
create function tests.events(p_alert_id uuid) returns text[] language sql security definer set search_path = core, public as $$
select array_agg(e.event order by e.number) from core.alert_events as e where e.alert_id = p_alert_id
$$;

-- Gridton is a town of straight streets on a metre grid, for tests that need exact distances.
create function tests.town_point(p_x float8, p_y float8) returns geometry
language sql stable
as $$
select public.st_transform(public.st_setsrid(public.st_makepoint(530000 + p_x, 4556000 + p_y), 32629), 4326)
$$;

create function tests.add_town() returns integer
language plpgsql volatile
as $$
declare
    v_city_id integer;
begin
    insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
    values ('Gridton', 'Europe/Lisbon', 32629, st_envelope(st_collect(
        tests.town_point(-2000, -2000), tests.town_point(2000, 2000))))
    returning city_id into v_city_id;
    insert into core.risk_factors (city_id, week_hour, all_factors, street_factors, mean_risk)
    select v_city_id, h, '{1}', '{0}', 0.5 from generate_series(1, 48) as h;
    return v_city_id;
end
$$;

-- Add a street from corner (x1, y1) to corner (x2, y2). p_density is its crime density, which in Gridton equals its
-- risk. Null means that the risk is unknown.
create function tests.add_street(
    p_n integer, p_name text, p_x1 integer, p_y1 integer, p_x2 integer, p_y2 integer,
    p_density float8 default 0, p_direction integer default 0
) returns void
language plpgsql volatile
as $$
declare
    v_base bigint := (select city_id from core.cities where name = 'Gridton') * 1000000000::bigint;
    v_source bigint := v_base + (p_x1 + 2000) * 10000 + p_y1 + 2000;
    v_target bigint := v_base + (p_x2 + 2000) * 10000 + p_y2 + 2000;
    v_line geometry := st_makeline(tests.town_point(p_x1, p_y1), tests.town_point(p_x2, p_y2));
begin
    insert into core.road_vertices (vertex_id, city_id, geom, x_m, y_m)
    values
    (v_source, v_base / 1000000000, st_startpoint(v_line), 530000 + p_x1, 4556000 + p_y1),
    (v_target, v_base / 1000000000, st_endpoint(v_line), 530000 + p_x2, 4556000 + p_y2)
    on conflict do nothing;
    insert into core.road_edges (
        edge_id, city_id, osm_way_id, source, target, highway, name, walkable_direction, length_m, is_connected, geom)
    values (
        v_base + p_n, v_base / 1000000000, p_n, v_source, v_target, 'residential', p_name, p_direction,
        st_length(v_line::geography), true, v_line);
    insert into core.road_links (
        edge_id, city_id, source, target, walkable_direction, length_m, all_density, street_density,
        bounds, source_at, target_at)
    values (
        v_base + p_n, v_base / 1000000000, v_source, v_target, p_direction, st_length(v_line::geography),
        p_density, p_density * 0,
        box(point(530000 + p_x1, 4556000 + p_y1), point(530000 + p_x2, 4556000 + p_y2)),
        point(530000 + p_x1, 4556000 + p_y1), point(530000 + p_x2, 4556000 + p_y2));
end
$$;

-- Create Gridton with its standard streets. High Street runs from west to east, and its middle third is risky. Park
-- Road bypasses that third. The street named One Way is a short cut from the east end of High Street to Park Road, in
-- that direction only. West Road has no crime data. Exit Lane can only be walked towards High Street.
create function tests.add_streets() returns void
language sql volatile
as $$
select tests.add_town();
select tests.add_street(1, 'High Street', 0, 0, 200, 0);
select tests.add_street(2, 'High Street', 200, 0, 400, 0, 1);
select tests.add_street(3, 'High Street', 400, 0, 600, 0);
select tests.add_street(4, 'Hill Lane', 200, 0, 200, 100);
select tests.add_street(5, 'Park Road', 200, 100, 400, 100);
select tests.add_street(6, 'Mill Lane', 400, 100, 400, 0);
select tests.add_street(7, 'One Way', 400, 100, 600, 0, 0, -1);
select tests.add_street(8, 'West Road', -400, 0, 0, 0, null);
select tests.add_street(9, 'Exit Lane', 0, -300, 0, 0, 0, 1);
$$;

-- Record that a source of crime data covers a whole city during a period.
create function tests.add_coverage(p_city text, p_source text, p_period tstzmultirange) returns void language sql as $$
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select p_source, city_id, st_multi(walkable_bounds), 'given', p_period from core.cities where name = p_city
$$;

-- Return the response of safe_routes from (x1, y1) to (x2, y2), on a Monday at 22:30.
create function tests.routes(
    p_x1 float8, p_y1 float8, p_x2 float8, p_y2 float8, p_aversions float8[] default '{0,3,12}'
) returns jsonb
language sql stable
as $$
select api.safe_routes(
    st_x(tests.town_point(p_x1, p_y1)), st_y(tests.town_point(p_x1, p_y1)),
    st_x(tests.town_point(p_x2, p_y2)), st_y(tests.town_point(p_x2, p_y2)),
    '2020-06-01 22:30+01', p_aversions)
$$;

-- Count the rows that a query reads from the tables in schema core. Every role can see this number in the server's
-- statistics, so it can leak information.
create function tests.rows_read(p_role text, p_question text) returns numeric
language plpgsql volatile
as $$
declare
    v_reads constant text := 'select sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) from pg_stat_xact_all_tables where schemaname = ''core''';
    v_before numeric;
    v_after numeric;
begin
    perform set_config('role', p_role, true);
    execute v_reads into v_before;
    execute p_question;
    execute v_reads into v_after;
    perform set_config('role', 'none', true);
    return v_after - v_before;
end
$$;

create function tests.open_alerts() returns bigint language sql security definer as $$select count(*) from core.alerts where ended_at is null$$;
create function tests.id(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-0000000004' || lpad(n::text, 2, '0'))::uuid$$;
create function tests.seen_by_ben() returns jsonb language sql as $$select api.alert_by_link(tests.link('ben@mail.example'))::jsonb$$;
create function tests.erase(p_user_id uuid) returns void language plpgsql as $$
begin
    loop
        perform core.erase_user(p_user_id, 3);
        exit when not found;
    end loop;
end
$$;
create function tests.walk_id(p_n integer default 1) returns uuid language sql immutable as $$select ('00000000-0000-7000-8000-' || lpad(p_n::text, 12, '0'))::uuid$$;
create function tests.queued(p_queue text) returns bigint language sql security definer set search_path = core, public as $$
select case p_queue
    when 'alarm' then (select count(*) from pgmq.q_alarm) when 'default' then (select count(*) from pgmq.q_default)
end
$$;
create function tests.email_delivery() returns core.alert_deliveries language sql security definer set search_path = core, public as $$
select d.* from core.alert_deliveries as d where d.channel = 'email'
$$;
create function tests.message_to_ben() returns core.outbound_messages language sql security definer set search_path = core, public as $$
select m.* from core.outbound_messages as m where m.address = 'ben@mail.example'
$$;
create function tests.record(p_points text) returns jsonb language sql as $$
select api.record_points('00000000-0000-7000-8000-000000000001', p_points::json)::jsonb
$$;
-- Drop the partition for the day that was p_days days ago. This must run as the table's owner.
create function tests.remove_period(p_days integer) returns void language plpgsql as $$
begin
    execute format('drop table %s', (
        select p.period from core.periods('core.journey_points') as p
        where p.lower_bound = date_trunc('day', now(), 'UTC') - make_interval(days => p_days)));
end
$$;
create function tests.walker() returns uuid language sql immutable as $$select '00000000-0000-4000-8000-000000000001'::uuid$$;
create function tests.at(p_minutes float8) returns timestamptz language sql stable as $$
select date_trunc('second', now()) - interval '4 hours' + p_minutes * interval '1 minute'
$$;
-- The walk that tests.set_off began last. The test must create the temporary sequence walks.
create function tests.this_walk() returns uuid language sql as $$select ('00000000-0000-7000-8000-' || lpad(currval('walks'::text)::text, 12, '0'))::uuid$$;
-- Return a GeoJSON route in the test town Gridton. The arguments are the x and y of each corner, in metres.
create function tests.route(variadic p_xy float8[]) returns text language sql as $$
select st_asgeojson(st_makeline(tests.town_point(p_xy[n], p_xy[n + 1]) order by n)) from generate_series(1, cardinality(p_xy), 2) as n
$$;
-- End the previous walk, then start and watch a new one from (0, 0) to (p_to, 0). The watch allows 10 minutes without a
-- position, and gives the walker 5 minutes to react to a warning.
create function tests.set_off(p_to float8, p_route text default null, p_expected float8 default 60) returns void
language plpgsql as $$
begin
    update core.alerts set state = 'resolved', ended_at = now() where ended_at is null;
    perform core.end_journey(tests.walker(), j.journey_id, null, false) from core.journeys as j where j.ended_at is null;
    perform nextval('walks');
    perform core.start_journey(tests.walker(), tests.this_walk(), st_x(o), st_y(o), st_x(d), st_y(d), tests.at(0))
    from tests.town_point(0, 0) as o, tests.town_point(p_to, 0) as d;
    perform core.watch_journey(
        tests.walker(), tests.this_walk(), tests.at(0), tests.at(p_expected), null, '10 minutes', '5 minutes', 15, p_route, 100,
        tests.at(0)
    );
end
$$;
create function tests.point(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns json language sql as $$
select json_build_object(
    'recorded_at', tests.at(p_minutes), 'lon', st_x(p), 'lat', st_y(p), 'accuracy_m', p_accuracy_m, 'battery_pct', p_battery
) from tests.town_point(p_x, p_y) as p
$$;
create function tests.send(
    p_minutes float8, p_x float8, p_y float8 default 0, p_accuracy_m float8 default 5, p_battery float8 default null
) returns void language sql as $$
select core.record_points(tests.walker(), tests.this_walk(), json_build_array(tests.point(p_minutes, p_x, p_y, p_accuracy_m, p_battery)))
$$;
create function tests.state() returns text language sql as $$
select concat_ws(' ', w.state, w.reason) from core.watches as w where w.journey_id = tests.this_walk()
$$;
-- Run the worker's periodic check of watches (the sweep) at each of these minutes, and return the watch's final state
-- and reason.
create function tests.sweep(variadic p_minutes float8[]) returns text language plpgsql as $$
declare
    v_minute float8;
begin
    set local session authorization worker;
    foreach v_minute in array p_minutes loop
        perform tasks.sweep_journeys(tests.at(v_minute));
        perform tasks.sound_alarm(tests.at(v_minute));
    end loop;
    reset session authorization;
    return tests.state();
end
$$;
create function tests.work_after(p_time interval) returns text[] language sql security definer as $$
select tasks.sweep_journeys(now() + p_time);
select tasks.sound_alarm(now() + p_time);
select tests.work();
$$;

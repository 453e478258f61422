-- ops.counters announces the end of transaction ids and sequences a month ahead.
select plan(14);

create function pg_temp.state_of(p_counter text) returns text
language sql as $$
select concat_ws(' ', c.state, c.days_left) from ops.counters as c where c.counter = p_counter
$$;

create function pg_temp.make_old(p_age bigint) returns void
language sql as $$
update pg_database set datfrozenxid = ((txid_current() - p_age) & 4294967295)::text::xid
where datname = current_database()
$$;

grant select on all sequences in schema tests to saferoute_owner;
set local session authorization operator;
select is_empty($$select * from ops.counters where state <> 'green'$$, 'an operator sees a new database all green');
reset session authorization;

create sequence public.tickets maxvalue 1001;
create sequence public.falling increment -1 minvalue -100;
create sequence public.turning maxvalue 10 cycle;
create sequence public."Wide";
create table public.narrow (id smallint default nextval('public."Wide"'));
select is(pg_temp.state_of('public.tickets'), 'unknown', 'an unreadable sequence is not called healthy');
grant select on all sequences in schema public to saferoute_owner;

insert into core.counter_readings (counter, read_at, used) values ('dropped', now() - interval '8 days', 0);
set local session authorization worker;
select tasks.note_counters();
select tasks.note_counters();
reset session authorization;
select bag_eq($$select counter from core.counter_readings where counter !~ '^bytes'$$, 'select counter from ops.counters', 'each has one reading');
update core.counter_readings set read_at = now() - interval '2 days', used = 0;

select setval('public.tickets', 41);
select is(pg_temp.state_of('public.tickets'), 'green 48', 'the pace gives the days left');
select setval('public.tickets', 63);
select is(pg_temp.state_of('public.tickets'), 'yellow 30', 'a month is announced although only 6 % are used');
select setval('public.tickets', 201);
select is(pg_temp.state_of('public.tickets'), 'red 8', 'under two weeks are red');
select pg_temp.make_old(200000000);
select is(pg_temp.state_of('transaction ids'), 'green', 'a busy server is healthy until vacuum is overdue');
select pg_temp.make_old(260000000);
select is(pg_temp.state_of('transaction ids'), 'yellow 14', 'then the pace counts');

delete from core.counter_readings;
select pg_temp.make_old(1100000000);
select is(pg_temp.state_of('transaction ids'), 'yellow', 'half is announced even without a reading');
select pg_temp.make_old(2000000000);
select is(pg_temp.state_of('transaction ids'), 'red', 'nine tenths are red');
update pg_database set datminmxid = '3000000000'
where datname = current_database();
select is(pg_temp.state_of('multixact ids'), 'yellow', 'multixact ids run out too');
select setval('public.falling', -95);
select is(pg_temp.state_of('public.falling'), 'red', 'a descending sequence ends at its minimum');
select setval('public."Wide"', 32000);
select is(pg_temp.state_of('public."Wide"'), 'red', 'a narrower column ends first');
select is(pg_temp.state_of('public.turning'), null, 'a cycling sequence never ends');

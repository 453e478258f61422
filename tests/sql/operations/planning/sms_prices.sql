-- The SMS price that a forecast uses depends on the countries of the imported cities.
select plan(7);

create function pg_temp.text_price() returns numeric
language sql stable
as $$
select round(e.value::numeric, 4) from ops.plan('1k') as e where e.quantity = 'text_price'
$$;

create procedure pg_temp.add_city(p_name text, p_time_zone text)
language sql
as $$
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values (p_name, p_time_zone, 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326))
$$;

select is(pg_temp.text_price(), 0.10, 'without a city, the default price applies');
call pg_temp.add_city('Washington', 'America/New_York');
select is(pg_temp.text_price(), 0.01, 'with only Washington imported, the price for the United States applies');
call pg_temp.add_city('Porto', 'Europe/Lisbon');
select is(pg_temp.text_price(), 0.03, 'with cities in two countries, the average of their prices applies');
call pg_temp.add_city('Kingston', 'America/Jamaica');
select is(pg_temp.text_price(), 0.1667, 'Jamaica has its own price although it shares the calling code +1 with the United States');
call pg_temp.add_city('Boston', 'America/New_York');
select is(pg_temp.text_price(), 0.1275, 'a country counts once for each of its cities');
update core.plan_inputs set low = 1, likely = 1, high = 1
where name = 'share_gb';
select is(pg_temp.text_price(), 0.05, 'if an operator sets the share of users per country, the imported cities are ignored');

select throws_ok($$select * from ops.plan('1k', p_shape => 'big')$$, 'SR018', null, 'an unknown kind of deployment (p_shape) is refused');

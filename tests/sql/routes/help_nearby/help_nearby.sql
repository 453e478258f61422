-- Tests the search for nearby open places where a walker can get help. 1 June 2020 is a Monday.
select plan(13);

select tests.add_streets();
create function pg_temp.help(p_at timestamptz) returns json language sql as $$
select api.help_nearby(st_x(p), st_y(p), p_at) from tests.town_point(0, 0) as p
$$;
create function pg_temp.listed(p_at timestamptz) returns text[] language sql as $$
select array_agg(concat_ws(' ', p ->> 'name', p ->> 'status', p ->> 'open_until'))
from json_array_elements(pg_temp.help(p_at) -> 'places') as p
$$;

select alike(pg_temp.help('2020-06-01 12:00+01') ->> 'notice', 'The map shows no place%', 'if the map has no places, the notice says so');
select is(pg_temp.help('2020-06-01 12:00+01') ->> 'emergency_number', '112', 'the emergency number is returned even without places');

insert into core.places (city_id, kind, help_kind, name, open_minutes, geom)
select
    c.city_id,
    p.kind,
    p.kind as help_kind,
    p.name,
    array[p.minutes::int4multirange],
    tests.town_point(p.x, p.y)
from
    core.cities as c,
    (
        values
        ('shop', 'Day Shop', '{[480,1080)}', 100, 0),
        ('bar', 'Late Bar', '{[0,120),[9900,10080)}', 200, 0),
        ('pharmacy', 'All Hours', '{[0,10080)}', 600, 0),
        ('police', 'Police', '{}', 50, 0),
        ('shop', 'Off The Streets', '{[0,10080)}', 0, 1500)
    ) as p (kind, name, minutes, x, y);
update core.places set open_minutes = null
where name = 'Police';

select tests.call_anonymously();
select is(
    pg_temp.listed('2020-06-01 12:00+01'), '{Day Shop open 2020-06-01T18:00,All Hours open,Police unknown}',
    'open places are listed by distance, followed by those with unknown hours; closed and unreachable places are left out'
);
select is(pg_temp.listed('2020-06-01 17:59:30+01'), '{All Hours open,Police unknown}', 'a place that closes before the walker arrives is not listed');
select is((pg_temp.listed('2020-05-31 23:30+01'))[1], 'Late Bar open 2020-06-01T02:00', 'opening hours can run from Sunday into Monday');
select is(pg_temp.help('2020-06-01 12:00+01') #>> '{places,0,walk,geometry,type}', 'LineString', 'a listed place includes the line of the walk to it');
select is(round((pg_temp.help('2020-06-01 12:00+01') #>> '{places,0,length_m}')::numeric), 100::numeric, 'a listed place includes the length of the walk to it');
select throws_ok($$select api.help_nearby(100, 10)$$, 'SR014', null, 'a position outside every city is refused');

reset role;
update core.places set kind = 'florist', open_minutes = null
where name = 'Day Shop';
select results_eq(
    $$select 'Day Shop unknown' = any(pg_temp.listed(t)) from unnest('{2020-06-01 12:00+01,2020-06-01 03:00+01}'::timestamptz[]) as t$$,
    '{t,f}'::boolean[], 'an ordinary shop without hours is listed by day only'
);
delete from core.places
where name <> 'Police';
select alike(pg_temp.help('2020-06-01 12:00+01') ->> 'notice', 'No place within 2 km is known to be open%', 'the notice does not count a place with unknown hours as open');

delete from core.places;
insert into core.places (city_id, kind, help_kind, name, open_minutes, geom)
select
    c.city_id,
    k.kind,
    k.kind as help_kind,
    k.kind || n as name,
    array['{[0,10080)}'::int4multirange],
    tests.town_point(k.step * n, 0)
from core.cities as c, generate_series(1, 12) as n, (values ('shop', 10), ('police', 600)) as k (kind, step);
select is(
    pg_temp.listed('2020-06-01 12:00+01'), '{shop1 open,shop2 open,shop3 open,shop4 open,shop5 open,police1 open}',
    'the police are listed however many open places are nearer'
);
update core.places set name = 'shop2', open_minutes = array['{[0,60)}'::int4multirange], geom = tests.town_point(19.9, 0)
where name = 'shop1';
select ok('shop2 open' = any(pg_temp.listed('2020-06-01 12:00+01')), 'a closed branch does not hide the open one next door');
delete from core.cities;
select is_empty('select from core.places', 'places are deleted with their city');

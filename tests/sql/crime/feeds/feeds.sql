select plan(8);

insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Fed', 'America/Chicago', 32616, st_makeenvelope(-87.7, 41.8, -87.6, 41.9, 4326));
insert into core.feeds (city_id, content, url, bounds, size, checked_at)
select
    c.city_id,
    f.content,
    'https://feed.example',
    f.bounds,
    100,
    '2026-01-10 09:50+00'
from core.cities as c, (values ('crimes', null), ('map', '{0,0,1,1}'::float8[])) as f (content, bounds)
where c.name = 'Fed';

create function pg_temp.due(p_at timestamptz) returns text[] language sql as $$
select array(select f.content from core.feeds as f where core.is_feed_due(f, p_at) order by 1)
$$;
create function pg_temp.says() returns text language sql as $$
select array_to_string(c.says, ' ') from ops.concerns() as c where c.concern = 'feeds'
$$;

select is(pg_temp.due('2026-01-10 10:50+00'), '{}', 'a feed is refreshed once a night');
select is(pg_temp.due('2026-01-11 03:50+00'), '{}', 'the night is that of the city, not of UTC');
select is(pg_temp.due('2026-01-11 09:50+00'), '{crimes}', 'crimes are due the next night');
select is(pg_temp.due('2026-02-10 09:50+00'), '{crimes,map}', 'a map is due after 30 days');

update core.feeds set checked_at = now();
select is(pg_temp.says(), '', 'fresh feeds are no concern');
update core.feeds set grown_at = now() - interval '101 days'
where content = 'crimes';
select alike(pg_temp.says(), 'Fed, crimes from https://feed.example: It has brought nothing new since%', 'a feed that stops growing is a concern');
update core.cities set imported_at = now() - interval '13 months';
select alike(pg_temp.says(), '%The map of Fed was imported long ago%', 'an old map is a concern');

update core.feeds set credit = 'Police <of> Fed', licence = 'CC0';
select alike(core.crime_credits(), '%Crimes: Police &lt;of> Fed (CC0)', 'maps credit the publisher, escaped for HTML');

-- An SOS whose app has swapped longitude and latitude must not send the contacts to another continent.
select plan(5);
update core.site set sos_joins_within = '0';

create function pg_temp.sos(p_lon float8, p_lat float8) returns text language sql as $$
select concat_ws(' ', a ->> 'lon', a ->> 'lat', a ->> 'position_from', a ->> 'left_out')
from api.raise_sos(gen_random_uuid(), lon => p_lon, lat => p_lat) as a
$$;

select tests.zoe();
select is(pg_temp.sos(51.21, -2), '51.21 -2 app []', 'without a walk, any position counts');

select api.start_journey(gen_random_uuid(), -1.991, 51.213, -1.972, 51.226);
select is(pg_temp.sos(51.21, -2), '-1.991 51.213 journey ["position"]', 'a swapped position yields to that of the walk');
select is(pg_temp.sos(-2, 51.21), '-2 51.21 app []', 'a position on the walk counts');
select is(pg_temp.sos(12.37, 51.34), '12.37 51.34 app []', 'a position far from the walk counts too');

select tests.mum();
select api.start_journey(gen_random_uuid(), 30.9, 31, 30.91, 31.01);
select is(pg_temp.sos(31, 30.9), '31 30.9 app []', 'a position within reach counts, even if it looks swapped');

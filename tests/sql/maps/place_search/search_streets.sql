-- Tests the search for a street by parts of its name.
select plan(17);

select tests.add_streets();
select tests.add_street(20, 'Avenida de São João', 0, 1000, 300, 1000);
select tests.add_street(21, 'Avenida de São João', 300, 1000, 500, 1000);
select tests.add_street(22, 'Rua 31 de Janeiro', 0, 1200, 100, 1200);
select tests.add_street(23, 'Church Lane', -1900, 0, -1800, 0);
select tests.add_street(24, 'Church Lane', 1500, 0, 1800, 0);
select tests.add_street(25, null, 0, 1300, 100, 1300);
set constraints all immediate;

create function pg_temp.found(p_query text, p_x float8 default null, p_city text default null) returns text[]
language sql as $$
select array_agg(f ->> 'name' order by n)
from json_array_elements(api.search_streets(
    p_query, p_city, st_x(tests.town_point(p_x, 0)), st_y(tests.town_point(p_x, 0)))) with ordinality as r (f, n)
$$;

select is(pg_temp.found('sao joao'), '{Avenida de São João}', 'a query without accents finds the street, which is listed once although it consists of two edges');
select is(pg_temp.found('SÃO'), '{Avenida de São João}', 'a street is found by a query in capitals');
select is(pg_temp.found('joao av'), '{Avenida de São João}', 'a street is found by the beginnings of its words in any order');
select is(pg_temp.found('31 jan'), '{Rua 31 de Janeiro}', 'a street is found by a number in its name');
select is(pg_temp.found('oao'), null, 'a street is not found by the end of a word');
select is(
    pg_temp.found(E'\' | & !):* <b>\\'), null, 'search operators are treated as plain text'
);
select is(pg_temp.found(''), null, 'an empty query finds nothing');
select is(pg_temp.found(null), null, 'a null query finds nothing');
select is(pg_temp.found('church'), '{Church Lane,Church Lane}', 'two separate streets with one name are listed separately');
select is(
    round((api.search_streets(
        'church', null, st_x(tests.town_point(-1000, 0)), st_y(tests.town_point(-1000, 0))
    ) -> 0 ->> 'lon')::numeric, 3),
    round(st_x(tests.town_point(-1850, 0))::numeric, 3), 'the nearest street comes first'
);
select is(api.search_streets('church') -> 0 ->> 'length_m', '300', 'without a position the longest street comes first');
select is(pg_temp.found('church', null, 'Gridton'), '{Church Lane,Church Lane}', 'the search can be limited to a city');
select throws_ok($$select api.search_streets('x', 'Atlantis')$$, 'SR018', null, 'an unknown city is rejected');
select throws_ok($$select api.search_streets('x', lon => 200, lat => 0)$$, 'SR010', null, 'an invalid position is rejected');
select is(
    (select json_agg(c -> 'name')::text from json_array_elements(api.cities()) as c), '["Gridton"]', 'api.cities lists the city'
);

-- These streets lie 4 m apart from west to east, and the eastern ones are longer.
insert into core.named_streets (city_id, name, number, words, place, bounds, length_m)
select
    c.city_id,
    'Mews ' || m.n as name,
    0 as number,
    'mews' as words,
    tests.town_point(4 * m.n, 0) as place,
    st_expand(tests.town_point(4 * m.n, 0), 0.001) as bounds,
    m.n as length_m
from core.cities as c, generate_series(1, 400) as m (n);
select is((pg_temp.found('mew', 1401))[:2], '{Mews 350,Mews 351}', 'of hundreds of matches, the nearest come first');
select is((pg_temp.found('mew'))[:2], '{Mews 400,Mews 399}', 'or else the longest');

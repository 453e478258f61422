-- Tests the search for addresses, street crossings, named places and categories of place such as "pharmacy".
select plan(45);

select tests.add_streets();
select tests.add_street(20, 'Rua Vinte e Cinco de Abril', 0, 900, 300, 900);
select tests.add_street(21, 'Rua Cinco de Abril', 0, 700, 300, 700);
insert into core.addresses (city_id, street, number, house_number, geom)
select
    c.city_id,
    a.street,
    h.number,
    h.house_number,
    tests.town_point(a.x, 10)
from
    core.cities as c,
    (
        values
        ('High Street', '14', 50), ('High Street', '14 B', 190), ('High Street', '21-25', 500), ('Cross Yard', '2', 900),
        ('High Street', '2', 10), ('High Street', '3/14', 20), ('Липовая улица', '34к1', 10), ('Липовая улица', '34', 300),
        ('Липовая улица', '36 корпус 2', 500), ('楓林路', '16號', 10), ('楓林路', '16-1', 200),
        ('Cross Yard', '2', 2400), ('Cross Yard', '9', 2400), ('市民大道', '5', 10)
    ) as a (street, tag, x),
    core.house_numbers(a.tag) as h;
insert into core.places (city_id, kind, name, other_names, street, geom)
select
    c.city_id,
    p.kind,
    p.name,
    p.other_names::text[],
    p.street,
    tests.town_point(p.x, 20)
from
    core.cities as c,
    (
        values
        ('pharmacy', 'Green Cross', '{}', null, 100),
        ('pharmacy', 'Far Pharmacy', '{}', null, 1500),
        ('station', 'Old Market', '{Altmarkt}', null, 300),
        ('village', 'Westby', '{}', null, 800),
        ('village', 'Eastby', '{}', null, 2500),
        ('bar', 'Room 39', '{}', null, 700),
        ('cafe', 'Old Market', '{}', null, 10),
        ('cafe', 'Beans', '{}', 'Hill Lane', 200),
        ('cafe', 'Beans', '{}', 'Mill Lane', 400),
        ('bar', '<img src=x onerror=alert(1)> O''Hara', '{}', null, 600)
    ) as p (kind, name, other_names, street, x);
insert into core.places (city_id, kind, name, geom)
select
    c.city_id,
    'bakery',
    'Loaf ' || n,
    tests.town_point(2000 - 15 * n, 500)
from core.cities as c, generate_series(1, 200) as n;
insert into core.places (city_id, kind, name, geom)
select
    c.city_id,
    'atm',
    'Cash ' || n,
    tests.town_point(1500 - n, 300)
from core.cities as c, generate_series(0, 1500) as n;
set constraints all immediate;

create function pg_temp.search(p_query text) returns json language sql as $$
select api.search_places(p_query, st_x(tests.town_point(0, 0)), st_y(tests.town_point(0, 0)))
$$;
create function pg_temp.best(p_query text) returns text language sql as $$
select (f ->> 'kind') || ': ' || (f ->> 'name') from (select pg_temp.search(p_query) -> 0) as s (f)
$$;
create function pg_temp.typed(p_format text) returns json language sql as $$
select pg_temp.search(format(p_format, round(st_y(p)::numeric, 5), round(st_x(p)::numeric, 5))) -> 0 from tests.town_point(300, 0) as p
$$;

select tests.call_anonymously();
select is(pg_temp.best('14 high st'), 'address: High Street 14', 'an address is found, and formatted as in its country');
select is(pg_temp.best('hihg street 14b, gridton'), 'address: High Street 14 B', 'an address is found although the query has a typing error, a house number with a letter, and the city''s name');
select is(pg_temp.best('23 high st'), 'address: High Street 21-25', 'a house number is found within a range of numbers');
select is(pg_temp.best('cross yard 2'), 'address: Cross Yard 2', 'an address is found even if its street is not in the road network');
select is(
    pg_temp.search('27 high st') -> 0 ->> 'notice', 'House number 27 is not on the map. This is the street.', 'a house number that is not on the map gets a notice'
);
select is(pg_temp.search('27 high st') -> 0 ->> 'distance_m', '499', 'a house number that is not on the map is placed at the closest known number');
select is(pg_temp.best('high st 99 14'), 'street: High Street', 'the number of a flat is not mistaken for the house number');
select is_empty(
    $$select q from unnest(array[
        'Flat 2, 14 High Street', 'Apt 2 14 High St', 'Unit 2/14 High St', '#2 14 High St', '2nd floor, 14 High St', '14 High St, Apt. 2B',
        '2, 14 High Street', '2/14 High Street', '2-14 High Street', '1/2 14 High Street', '3e étage, 14 High Street'
    ]) as q where pg_temp.best(q) is distinct from 'address: High Street 14'$$,
    'the number of a flat may come first'
);
select is(pg_temp.search('2/14 High St') -> 0 ->> 'notice', 'This was read as flat 2 of house 14.', 'an ambiguous pair of numbers gets a notice');
select is(pg_temp.best('3/14 High St'), 'address: High Street 3/14', 'a pair of numbers is a house number if the map has it');
select is_empty(
    $$select q from unnest(array['14c High St', 'High St 14 c', '2/99 High St', 'High St 2/7', '3 High St', 'Липовая улица 34к2',
        '14 c High St', '14 1/2 High St', '2 bis High Street', '楓林路16弄3號']) as q
    where pg_temp.search(q) -> 0 ->> 'missing_house_number' is null$$,
    'another house is never returned without a notice'
);
select is(pg_temp.search('14 High Close') -> 0 ->> 'notice', 'No street of that exact name was found. This is High Street.', 'another kind of street gets a notice');
select is(pg_temp.search('2 Cross Yard Eastby') -> 0 ->> 'address', 'Eastby', 'a typed village chooses between two houses of one address');
select is(pg_temp.search('9 Cross Yard, Westby') -> 0 ->> 'notice', 'This house is nearer to Eastby than to Westby.', 'a house in another village gets a notice');
select is(pg_temp.search('2 Cross Yard WA2 2BB') -> 0 ->> 'notice', 'The map has this address in more than one place.', 'a repeated address gets a notice');
select results_eq(
    $$select pg_temp.best(q) from unnest(array['楓林路16之1號', '楓林路16號3栋2单元', 'Липовая д.34 подъезд 1 этаж 5']) as q$$,
    $$values ('address: 楓林路 16-1'), ('address: 楓林路 16號'), ('address: Липовая улица 34')$$,
    'a subdivided number is kept, and a building, an entrance and a floor are dropped'
);
select is(pg_temp.best('Flat 2, High Street'), 'street: High Street', 'a flat without a house number gives the street');
select is(pg_temp.best('room 39'), 'bar: Room 39', 'a name that looks like a flat is found');
select results_eq(
    $$select f ->> 'name', f ->> 'notice' from unnest(array[
        'Липовая улица 34к1', '101000, г. Москва, ул. Липовая, д. 34, корп. 1, кв. 36', 'Липовая 36к2', '青山市河東區楓林路16號3樓', '青山市市民大道5號'
    ]) as q, lateral (select pg_temp.search(q) -> 0) as s (f)$$,
    $$values ('Липовая улица 34к1', null), ('Липовая улица 34к1', null), ('Липовая улица 36 корпус 2', null), ('楓林路 16號', null), ('市民大道 5', null)$$,
    'Russian and Chinese addresses are found as they are usually written'
);
select is(pg_temp.best('Rua 25 de Abril'), 'street: Rua Vinte e Cinco de Abril', 'the day in the name of a street may be typed in digits');
select is(pg_temp.search('Rua 25 de Abril') -> 0 ->> 'notice', null, 'such a day is not taken for a house number');
select is(pg_temp.best('High and Mill'), 'crossing: High Street & Mill Lane', 'a crossing of two streets is found');
select is(pg_temp.search('mill ln & high st') -> 0 ->> 'distance_m', '399', 'a crossing is placed at its corner');
select isnt(pg_temp.search('Hill Lane and West Road') -> 0 ->> 'kind', 'crossing', 'streets that do not meet give no crossing');
select is(pg_temp.best('old market metro'), 'station: Old Market', 'with the word "metro" in the query, a station ranks above a cafe of the same name');
select is(pg_temp.best('altmarkt'), 'station: Old Market', 'a place is found by its alternative name');
select is(pg_temp.best('gre'), 'pharmacy: Green Cross', 'a place is found by the beginning of its name');
select is(pg_temp.best('pharmacy'), 'pharmacy: Green Cross', 'a search for a category finds the nearest place of that category, whatever its name');
select is(pg_temp.best('Apotheke'), 'pharmacy: Green Cross', 'a category is recognised in another language');
select is(pg_temp.best('bakery'), 'bakery: Loaf 133', 'the nearest of 200 places of one kind is found');
select is(pg_temp.search('atm') -> 0 ->> 'distance_m', '300', 'the nearest of 1,500 places of one kind is found');
select is(pg_temp.search('beans mill lane') -> 0 ->> 'address', 'Mill Lane', 'a street name in the query selects the branch of a chain that is in that street');
select is(pg_temp.best('ohara'), 'bar: <img src=x onerror=alert(1)> O''Hara', 'markup in a name stays text');

select is(pg_temp.typed('%s, %s') ->> 'distance_m', '299', 'typed coordinates are found');
select alike(pg_temp.typed('%2$s %1$s') ->> 'notice', '%read as longitude, latitude%', 'coordinates in the wrong order are swapped, with a notice');
select is(pg_temp.search('10°30''S 20°15''W') -> 0 ->> 'name', '-10.50000, -20.25000', 'coordinates may have degrees, minutes and compass letters');
select is(pg_temp.search('10.5, 20.5') -> 0 ->> 'notice', 'These coordinates are in no imported city.', 'coordinates outside every city get a notice');
select is_empty(
    $$select q from unnest(array[
        'geo:53.0015,-2.5955?z=17', 'geo:53.0015,-2.5955;u=35', 'geo:0,0?q=53.0015,-2.5955(Home)', '53.0015/-2.5955', 'N 53.0015 W 2.5955',
        U&'\200e53.0015, -2.5955', 'I am here: https://maps.google.com/?q=53.0015%2C-2.5955', 'https://maps.apple.com/?ll=53.0015,-2.5955&q=Pin',
        'https://www.google.com/maps/place/Home/@53.1,-2.6,17z/data=' || repeat('!4m6', 60) || '!3d53.0015!4d-2.5955',
        'https://www.openstreetmap.org/?mlat=53.0015&mlon=-2.5955#map=17/53.1/-2.6', 'https://www.openstreetmap.org/#map=17/53.0015/-2.5955',
        'https://www.google.com/maps/dir/53.1,-2.6/53.0015,-2.5955/@53.2,-2.7,15z',
        'https://www.openstreetmap.org/directions?route=53.1%2C-2.6%3B53.0015%2C-2.5955#map=15/53.2/-2.7',
        'https://yandex.ru/maps/?ll=-2.5955%2C53.0015&z=17'
    ]) as q where pg_temp.best(q) is distinct from 'coordinates: 53.00150, -2.59550'$$,
    'a position is found as map apps share it'
);
select is_empty(
    $$select q from unnest(array[
        'https://www.google.com/maps/search/14+High+Street/@53.2,-2.7,14z', 'https://maps.apple.com/?sll=53.2,-2.7&q=14+High+Street',
        'https://www.google.com/maps/dir/53.1,-2.6/Home/@53.2,-2.7,15z'
    ]) as q where pg_temp.search(q)::text <> '[]'$$,
    'the centre of the view is not taken for the place that a link searches for'
);
select is(pg_temp.search('https://maps.example/high-street')::text, '[]', 'a link without a position finds nothing');
select throws_ok($$select pg_temp.search('95.5, 200.5')$$, 'SR010', null, 'coordinates out of range are rejected');

select is_empty(
    $$select q from unnest(array[null, '', '  ', E'\' | & !):* \\', '/', '@ & /', 'xyzzy street']) as q where pg_temp.search(q)::text <> '[]'$$,
    'an empty query, punctuation and an unknown name find nothing'
);
select throws_ok($$select pg_temp.search(repeat('a b ', 500))$$, 'SR018', null, '2,000 characters are refused');
select throws_ok(
    $$select api.search_places('high', st_y(p), st_x(p)) from tests.town_point(0, 0) as p$$, 'SR014', null, 'swapped lon and lat arguments are refused'
);
select is(api.search_places('high st', 100, 10) -> 0 ->> 'name', 'High Street', 'a search from a position far outside every city still finds a street');

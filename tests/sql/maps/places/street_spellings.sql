-- Street names as people type them, in several languages and scripts.
select plan(2);

create temporary table typed (query text, name text);
insert into typed values
('goethe', 'Goethestraße'), ('Goethestr.', 'Goethestraße'), ('Goethestrasse', 'Goethestraße'), ('Goethe Str.', 'Goethestraße'),
('Goethestr. 5', 'Goethestraße'), ('Nurnberger Str', 'Nürnberger Straße'), ('Nuernberger Straße', 'Nürnberger Straße'),
('Nürnbergerstr.', 'Nürnberger Straße'), ('Hans Sachs Str.', 'Hans-Sachs-Straße'), ('R. Artur Bual', 'Rua Artur Bual'),
('Rua Artur Bual 12', 'Rua Artur Bual'), ('rua do artur bual', 'Rua Artur Bual'), ('w chicago ave', 'West Chicago Avenue'),
('310 West Chicago Avenue', 'West Chicago Avenue'), ('Georgia Ave NW', 'Georgia Avenue Northwest'),
('Georgia Ave N.W., Gridton', 'Georgia Avenue Northwest'), ('goergia', 'Georgia Avenue Northwest'),
('St John''s Road', 'Saint John''s Road'), ('Saint Johns Road', 'Saint John''s Road'), ('Saint John’s Rd', 'Saint John''s Road'),
('Sunset Blvd', 'Sunset Boulevard'), ('sunsetboulevard', 'Sunset Boulevard'), ('ул. тверская', 'Тверская улица'),
('Tverskaya', 'Тверская улица'), ('明治通り', '明治通り'), ('明治', '明治通り'), ('गांधी मार्ग', 'महात्मा गांधी मार्ग'),
('mahatma gandhi marg', 'महात्मा गांधी मार्ग'), ('bagdat cad', 'Bağdat Caddesi'), ('Kizilay', 'Kızılay Sokağı'),
('ερμου', 'Οδός Ερμού'), ('ΟΔΟΣ ΕΡΜΟΥ', 'Οδός Ερμού'), ('ermou', 'Οδός Ερμού'), ('c/ alcala', 'Calle de Alcalá'),
('avda. constitucion', 'Avenida de la Constitución'), ('bd st germain', 'Boulevard Saint-Germain'), ('av ditalie', 'Avenue d''Italie'),
('fifth ave', '5th Avenue'), ('5 ave', '5th Avenue'), ('Mount Vernon Square', 'Mt Vernon Sq'), ('شارع النيل', 'شارع النِّيل');

select tests.add_town();
select tests.add_street(s.n, s.name, 0, s.n * 50, 100, s.n * 50)
from (select
    name,
    (row_number() over (order by name))::integer as n
from typed
group by name) as s;
set constraints all immediate;

select is_empty(
    $$select * from typed where api.search_streets(query, 'Gridton') -> 0 ->> 'name' is distinct from name$$,
    'search_streets ranks the intended street first for every spelling'
);
select is_empty(
    $$select * from typed where api.search_places(query) -> 0 ->> 'name' is distinct from name$$, 'search_places ranks the intended street first for every spelling'
);

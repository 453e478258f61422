select plan(33);

-- Each row has a coordinate as text, and the expected value when it is parsed as degrees and as metres. The value is
-- null if the text is invalid or ambiguous.
create temporary table numbers (written text, degrees float8, metres float8);
insert into numbers values
('394964.33', 394964.33, 394964.33),
('-77.03', -77.03, -77.03),
('+5', 5, 5),
('403301.53001702', 403301.53001702, 403301.53001702),
('-9.681400E-02', -0.096814, -0.096814),
('5,151295E+01', 51.51295, 51.51295),
('-.09', -0.09, -0.09),
('-0,096814', -0.096814, -0.096814),
(E'\u22120.0968', -0.0968, -0.0968),
('51.51 N', 51.51, 51.51),
(E'0.0968\u00b0 W', -0.0968, -0.0968),
('W 0.0968', -0.0968, -0.0968),
(E'51.51\u00b0', 51.51, 51.51),
('51,513', 51.513, null),
('394,964.33', 394964.33, 394964.33),
('1.140.772,69', 1140772.69, 1140772.69),
('140 772,69', null, 140772.69),
('2''683''141.5', 2683141.5, 2683141.5),
('3,92,967.5', 392967.5, 392967.5),
('51 30', null, 5130),
('-0.1 W', null, null),
('', null, null),
('-', null, null),
('.', null, null),
('E', null, null),
('NaN', null, null),
('Infinity', null, null),
('1,2,3', null, null),
('38.9 feet', null, null),
(repeat('9', 400), null, null),
('1e999', null, null);

select is(
    (core.coordinate(written, true), core.coordinate(written, false))::text, (degrees, metres)::text,
    format('%L is read', left(written, 20))
) from numbers;

-- One column may hold both coordinates.
create temporary table places (written text, lon float8, lat float8);
insert into places values
('(51.5, -0.1)', -0.1, 51.5),
('(-0.1, 51.5)', -0.1, 51.5),
('51.5,-0.1', -0.1, 51.5),
('51.5 -0.1', -0.1, 51.5),
('51,5; -0,1', -0.1, 51.5),
('51,5,-0,1', -0.1, 51.5),
('51,5, -0,1', -0.1, 51.5),
('POINT (-0.1 51.5)', -0.1, 51.5),
('SRID=4326;POINT(-0.1 51.5)', -0.1, 51.5),
('POINT (51.5 -0.1)', 51.5, -0.1),
('{"type":"Point","coordinates":[-0.1,51.5]}', -0.1, 51.5),
('{''longitude'': ''-0.1'', ''latitude'': ''51.5'', ''needs_recoding'': False}', -0.1, 51.5),
(E'12 WOOD ST\nLondon, EC2\n(51.5, -0.1)', -0.1, 51.5),
(E'51.5\u00b0 N, 0.1\u00b0 W', -0.1, 51.5),
('0.1W, 51.5N', -0.1, 51.5),
('{"coordinates": [-0.1, 51.5], "type": "Point"}', -0.1, 51.5),
('{"type": "MultiPoint", "coordinates": [[-0.1, 51.5]]}', -0.1, 51.5),
('{''coordinates'': [ [ -0.1, 51.5, 12 ] ], ''type'': ''MultiPoint''}', -0.1, 51.5),
('MULTIPOINT ((-0.1 51.5))', -0.1, 51.5),
('MultiPoint(51.5 -0.1)', 51.5, -0.1),
('{"type": "MultiPoint", "coordinates": [[-0.1, 51.5], [-0.2, 51.6]]}', null, null),
('MULTIPOINT ((-0.1 51.5), (-0.2 51.6))', null, null),
('MULTIPOINT (-0.1 51.5, -0.2 51.6)', null, null),
('', null, null),
('London', null, null),
('51.5', null, null),
('(,)', null, null),
('51.5, -0.1, 3', null, null);
select results_eq(
    $$select written, st_x(p.geom), st_y(p.geom)
      from places, core.place_in(written, 4326, true, st_makeenvelope(-0.2, 51.4, 0, 51.6, 4326)) as p (geom)$$,
    'select written, lon, lat from places', 'a text with both coordinates is read in the order that it states, or else in the order that puts the point near the city'
);
select is(
    st_astext(core.place_in('(140772.69, 394964.33)', 26985, false, st_makeenvelope(-77.1, 38.8, -77, 39, 4326)), 4), 'POINT(-77.0581 38.9348)',
    'a text with both coordinates in metres is read too'
);

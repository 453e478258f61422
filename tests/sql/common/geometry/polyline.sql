select plan(9);

select is(
    st_asencodedpolyline('srid=4326;linestring(-120.2 38.5,-120.95 40.7,-126.453 43.252)'),
    '_p~iF~ps|U_ulLnnqC_mqNvxq`@', 'the example from Google''s specification is encoded as documented'
);
select is(
    st_asewkt(core.decode_polyline('_p~iF~ps|U_ulLnnqC_mqNvxq`@')),
    'SRID=4326;LINESTRING(-120.2 38.5,-120.95 40.7,-126.453 43.252)', 'the example decodes to the same line'
);
select is(
    st_asewkt(core.decode_polyline('_izlhA~rlgdF_{geC~ywl@_kwzCn`{nI', 6)),
    'SRID=4326;LINESTRING(-120.2 38.5,-120.95 40.7,-126.453 43.252)', 'a polyline with six decimals is decoded'
);
select is(st_npoints(core.decode_polyline('gu`wFnfys@???nKgE??gE')), 5, 'repeated positions are kept');
select ok(st_isempty(core.decode_polyline('')), 'an empty string is an empty line');
select throws_ok($$select core.decode_polyline('_p~iF~ps|U_')$$, 'SR016', null, 'a truncated polyline is rejected');
select throws_ok($$select core.decode_polyline('_p~iF')$$, 'SR016', null, 'a latitude without its longitude is rejected');
select throws_ok($$select core.decode_polyline('no polyline')$$, 'SR016', null, 'a text with invalid characters is rejected');
select throws_ok($$select core.decode_polyline('_izlhA~rlgdF_{geC~ywl@_kwzCn`{nI', 5)$$, 'SR010', null, 'a polyline with six decimals that is decoded with five is rejected as out of range');

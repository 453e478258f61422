-- Tests walks on parts of the street network that are not connected to each other. No walk leads to or from a real
-- island. If a path is cut off only by a small gap in the map, the walk uses a connected street nearby.
select plan(14);

select tests.add_streets();
select tests.add_street(20, 'Isle Road', 200, 250, 400, 250);
select tests.add_street(21, 'Isle Lane', 400, 250, 400, 450);
select tests.add_street(30, 'Loose Footway', 10, 12, 10, 90);
select tests.add_street(31, 'Loose Footway', 10, 90, 190, 90);
select tests.add_street(32, 'Loose Footway', 190, 90, 190, 12);
select tests.add_street(40, 'Car Park', 420, -25, 420, -80);
select tests.add_street(50, 'Park Path', 620, 0, 800, 0);
select tests.add_street(51, 'Park Path', 800, 0, 800, 200);
update core.road_links set component = edge_id % 1000000000 / 10
where edge_id % 1000000000 >= 20;

create function pg_temp.walk(p_x1 float8, p_y1 float8, p_x2 float8, p_y2 float8) returns text
language sql stable
as $$
select format('%s m to %s m of %s, %s m off', round((a ->> 'start_distance_m')::numeric),
    round((a #>> '{features,0,properties,length_m}')::numeric), a #>> '{features,0,properties,steps,0,street}',
    round((a ->> 'end_distance_m')::numeric))
from tests.routes(p_x1, p_y1, p_x2, p_y2, '{0}') as a
$$;

select is(pg_temp.walk(210, 240, 400, 350), '10 m to 290 m of Isle Road, 0 m off', 'a walk within an island uses the island''s streets');
select is(pg_temp.walk(210, 175, 390, 200), '75 m to 180 m of Isle Road, 50 m off', 'both ends snap to the same connected part of the network, the one nearest to the two of them together');
select throws_ok(
    $$select tests.routes(210, 240, 0, 0)$$, 'SR012', 'No walk leads from one position to the other.', 'no walk leads from the island to the shore'
);
select throws_ok($$select tests.routes(0, 0, 210, 240)$$, 'SR012', null, 'no walk leads from the shore to the island');
select throws_ok($$select tests.routes(400, 440, 0, 0)$$, 'SR012', null, 'no walk leads off the island from a start that is over 300 m from any street on the shore');
select throws_ok($$select tests.routes(400, 440, 620, 0)$$, 'SR012', null, 'no walk leads from the island to another unconnected part');

select is(
    pg_temp.walk(9, 14, 400, 0), '14 m to 391 m of High Street, 0 m off',
    'a start beside a street does not snap to a disconnected footway'
);
select is(pg_temp.walk(9, 14, 191, 14), '14 m to 205 m of High Street, 9 m off', 'a walk along a disconnected footway uses the street beside it');
select is(
    pg_temp.walk(420, -70, 0, 0), '70 m to 420 m of High Street, 0 m off', 'a walk from an unconnected car park starts at the street'
);
select is(
    pg_temp.walk(800, 5, 0, 0), '200 m to 600 m of High Street, 0 m off',
    'a walk from a park whose path ends 20 m from the street starts at the street'
);
select is(pg_temp.walk(640, 0, 800, 150), '0 m to 310 m of Park Path, 0 m off', 'a walk within the unconnected park uses its path');

-- The distance from each position to its street.
select is(pg_temp.walk(50, 5, 500, -20), '5 m to 450 m of High Street, 20 m off', 'the response states how far each end is from its street');
select is(core.find_path(tests.trip(1, 0, 20, 0), 1, 0)::text, '(,,,,)', 'a search between unconnected parts returns at once');
select is(
    api.risk_at(st_x(p), st_y(p)) ->> 'street', 'Isle Road', 'risk_at uses the island''s street for a position on the island'
) from tests.town_point(300, 255) as p;

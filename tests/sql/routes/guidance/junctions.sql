-- Tests that guidance follows the junctions of the map as streets are added and removed.
select plan(6);

select tests.add_town();
select tests.add_street(1, 'Bent Street', 0, 0, 200, 0);
select tests.add_street(2, 'Bent Street', 200, 0, 200, 200);

-- Returns the bearings of the ways at the walk's turn, or null if the bend gets no instruction.
create function pg_temp.ways_at_turn() returns jsonb
language sql stable
as $$
select jsonb_path_query_first(
    api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), guidance => 'true')::jsonb,
    '$.features[0].properties.guidance.legs.steps ? (@.maneuver.type == "continue").intersections[0].bearings')
from tests.town_point(10, 0) as f, tests.town_point(200, 190) as t
$$;

select is(pg_temp.ways_at_turn(), null, 'a bend without a side street gets no instruction');

select tests.add_street(3, 'East Lane', 200, 0, 300, 0);
select tests.add_street(4, 'South Lane', 200, -100, 200, 0);
select is(pg_temp.ways_at_turn(), '[0, 90, 180, 270]', 'new streets join the junction with either of their ends');

delete from core.road_edges
where name = 'East Lane';
select is(pg_temp.ways_at_turn(), '[0, 180, 270]', 'a removed street leaves the junction');
select is((select count(*) from core.road_junctions), 4::bigint, 'its dead end is removed with it');

delete from core.road_junctions
where cardinality(edge_ids) = 3;
select is(pg_temp.ways_at_turn(), '[0, 270]', 'the turn is announced while an upgrade has not yet stored the junction');

delete from core.cities;
select is_empty('select * from core.road_junctions', 'a removed city leaves no junctions');

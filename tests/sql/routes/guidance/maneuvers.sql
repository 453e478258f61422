-- Tests which bends and junctions of a walk become maneuvers (turn instructions). Each case builds a small map and
-- walks across it. A "jog" is a short sideways step, after which the walk goes on in the same direction.
select plan(32);

select tests.add_town();
create temporary sequence street_numbers;

-- Adds a street through the corners in p_xy, which are given as x, y, x, y, ... in metres. If p_name is null, it adds a
-- footpath.
create function pg_temp.way(p_name text, variadic p_xy integer[]) returns void
language sql volatile
as $$
select tests.add_street(nextval('street_numbers')::integer, p_name, p_xy[n], p_xy[n + 1], p_xy[n + 2], p_xy[n + 3])
from generate_series(1, cardinality(p_xy) - 3, 2) as n;
update core.road_edges set highway = 'footway' where name is null;
$$;

-- Returns the instructions for the walk, and clears the map for the next case.
create function pg_temp.walk(p_x1 float8, p_y1 float8, p_x2 float8, p_y2 float8) returns text
language plpgsql volatile
as $$
declare
    v_instructions text;
begin
    select string_agg(s #>> '{maneuver,instruction}', ' | ') into v_instructions
    from tests.town_point(p_x1, p_y1) as f, tests.town_point(p_x2, p_y2) as t, jsonb_path_query(
        api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), aversions => '{0}', guidance => 'true')::jsonb,
        '$.features[0].properties.guidance.legs[*].steps[*] ? (@.maneuver.type != "arrive" || exists(@.maneuver.modifier))') as s;
    delete from core.road_edges;
    return v_instructions;
end
$$;

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('B', 200, 0, 200, 200);
select pg_temp.way('C', 200, 200, 400, 200);
select is(pg_temp.walk(0, 0, 400, 200), 'Head east on A | Turn left onto B | Turn right onto C', 'two corners are two turns');

select pg_temp.way('A', 0, 0, 0, -200);
select pg_temp.way('B', 0, -200, 150, -350);
select pg_temp.way('C', 150, -350, -50, -300);
select is(pg_temp.walk(0, 0, -50, -300), 'Head south on A | Bear left onto B | Turn sharply right onto C', 'gentle and sharp turns are told apart, also when heading due south');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('B', 200, 0, 400, 10);
select is(pg_temp.walk(0, 0, 400, 10), 'Head east on A | Continue onto B', 'going straight on into a street with another name gives the instruction "Continue"');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('X', 200, -50, 200, 0, 200, 12, 200, 50);
select pg_temp.way('A', 200, 12, 400, 12);
select is(pg_temp.walk(0, 0, 400, 12), 'Head east on A', 'a jog of 12 m at a staggered junction gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('X', 200, -50, 200, 0, 200, 12, 200, 50);
select pg_temp.way('B', 200, 12, 400, 12);
select is(pg_temp.walk(0, 0, 400, 12), 'Head east on A | Continue onto B', 'a jog of 12 m into another street gives the instruction "Continue", not a turn');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('X', 200, -50, 200, 0, 200, 60, 200, 99);
select pg_temp.way('A', 200, 60, 400, 60);
select is(pg_temp.walk(0, 0, 400, 60), 'Head east on A | Turn left onto X | Turn right onto A', 'a sideways step of 60 m gives two turns');

select pg_temp.way('A', 0, 0, 200, 0, 300, 0);
select pg_temp.way(null, 200, 0, 200, 16, 200, 32);
select pg_temp.way('A', 100, 32, 200, 32, 400, 32);
select is(pg_temp.walk(0, 0, 400, 32), 'Head east on A', 'crossing to the other sidewalk of an avenue gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way(null, 200, -50, 200, 0, 200, 6, 209, 6, 218, 6, 218, 0, 218, -50);
select pg_temp.way('A', 218, 0, 400, 0);
select is(pg_temp.walk(0, 0, 400, 0), 'Head east on A', 'a short detour to a crossing that lies 6 m inside a side street gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way(null, 200, -9, 200, 0, 200, 12, 212, 12);
select pg_temp.way('B', 212, 0, 212, 12, 212, 200);
select is(pg_temp.walk(0, 0, 212, 200), 'Head east on A | Turn left onto B', 'using two crossings in a row at a corner gives a single turn');

select pg_temp.way(null, 0, 0, 200, 0, 300, 0);
select pg_temp.way(null, 200, 0, 200, 10, 200, 50);
select pg_temp.way(null, 200, 10, 400, 10);
select is(pg_temp.walk(0, 0, 400, 10), 'Head east on the footpath', 'a jog of 10 m between footpaths gets no instruction');

select pg_temp.way(null, 0, 0, 200, 0, 300, 0);
select pg_temp.way(null, 200, 0, 200, 19, 200, 50);
select pg_temp.way(null, 200, 19, 400, 19);
select is(
    pg_temp.walk(0, 0, 400, 19), 'Head east on the footpath | Turn left onto the footpath | Turn right onto the footpath',
    'a jog of 19 m between footpaths gives two turns'
);

select pg_temp.way('A', 0, 0, 200, 0, 200, 200);
select is(pg_temp.walk(0, 0, 200, 200), 'Head east on A', 'a bend without a junction gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0, 200, 200);
select pg_temp.way('B', 200, 0, 400, 0);
select is(pg_temp.walk(0, 0, 200, 200), 'Head east on A | Turn left to stay on A', 'a street that turns at a junction gets "turn to stay on"');

select pg_temp.way(null, 0, 0, 200, 0, 400, 60);
select pg_temp.way(null, 200, 0, 400, -60);
select is(pg_temp.walk(0, 0, 400, 60), 'Head east on the footpath | Keep left on the footpath', 'a fork to the left gets "keep left"');
select pg_temp.way('A', 0, 0, 200, 0, 400, 0);
select pg_temp.way('B', 200, 0, 400, -90);
select is(pg_temp.walk(0, 0, 400, -90), 'Head east on A | Keep right on B', 'a fork to the right gets "keep right"');
select pg_temp.way(null, 0, 0, 200, 0, 400, 0);
select pg_temp.way(null, 200, 0, 400, -90);
select is(pg_temp.walk(0, 0, 400, 0), 'Head east on the footpath', 'going straight on at a fork gets no instruction');

select pg_temp.way(null, 0, 0, 200, 0, 226, 13, 326, 151);
select pg_temp.way(null, 226, 13, 300, -80);
select is(pg_temp.walk(0, 0, 326, 151), 'Head east on the footpath | Bear left onto the footpath', 'two gentle bends close together add up to one instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('B', 200, 0, 200, 18);
select pg_temp.way('C', 200, 18, 0, 18);
select is(pg_temp.walk(0, 0, 0, 18), 'Head east on A | Turn left onto B | Turn left onto C', 'going round the end of a block is two turns, not a U-turn');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('Square', 200, 0, 215, 0);
select pg_temp.way('A', 215, 0, 400, 0);
select is(pg_temp.walk(0, 0, 400, 0), 'Head east on A', 'a 15 m stretch with a different street name gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way(null, 200, 0, 220, 0);
select pg_temp.way('B', 220, 0, 400, 0);
select is(pg_temp.walk(0, 0, 400, 0), 'Head east on A | Continue onto B', 'a crossing straight ahead gets no instruction of its own');

select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('B', 200, 0, 200, 200);
select is(pg_temp.walk(194, 0, 200, 200), 'Head north on B', 'a corner just after the start is merged into the departure');
select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way('B', 200, 0, 200, 200);
select is(pg_temp.walk(0, 0, 200, 4), 'Head east on A', 'a corner 4 m before the destination gets no instruction');

select pg_temp.way('A', 0, 0, 200, 0);
select is(pg_temp.walk(0, 0, 100, 12), 'Head east on A | You have arrived at your destination, on the left', 'the arrival says that the destination is on the left');
select pg_temp.way('A', 0, 0, 200, 0);
select is(pg_temp.walk(200, 0, 100, 12), 'Head west on A | You have arrived at your destination, on the right', 'the arrival says that the destination is on the right');

select pg_temp.way('A', 0, 0, 200, 0, 400, 50);
select pg_temp.way('A', 200, 0, 400, -50);
select is(pg_temp.walk(0, 0, 400, -50), 'Head east on A | Keep right on A', 'a fork whose branches have the same name gets an instruction');
select pg_temp.way('A', 0, 0, 200, 0, 250, 10, 400, 10);
select pg_temp.way('A', 200, 0, 250, -10, 400, -10);
select is(pg_temp.walk(0, 0, 400, 10), 'Head east on A', 'a street that divides into two carriageways is no fork');
select pg_temp.way(null, 0, -200, 0, 0, 0, 100);
select pg_temp.way(null, 0, 0, 15, 0, 200, 50);
select pg_temp.way(null, 15, 0, 200, -50);
select alike(pg_temp.walk(0, -200, 200, 50), '% | Turn right onto the footpath | Keep left on the footpath', 'a fork 15 m after a turn gets an instruction');
select pg_temp.way(null, 0, -200, 0, 0, 0, 100);
select pg_temp.way(null, 0, 0, 15, 0, 200, 105);
select pg_temp.way(null, 15, 0, 200, -105);
select alike(pg_temp.walk(0, -200, 200, -105), '% | Keep right on the footpath', 'so does a wide fork');

create function pg_temp.make(p_highway text, p_level integer, p_x integer, p_y integer) returns void
language sql volatile
as $$
update core.road_edges set highway = p_highway, level = p_level where st_equals(st_startpoint(geom), tests.town_point(p_x, p_y))
$$;
select pg_temp.way(null, 0, 0, 200, 0, 210, 0, 250, 0, 260, 0, 400, 0);
select
    pg_temp.make('steps', 0, 200, 0),
    pg_temp.make('footway', -1, 210, 0),
    pg_temp.make('steps', 0, 250, 0);
select is(
    pg_temp.walk(0, 0, 400, 0), 'Head east on the footpath | Take the steps, then go through the underpass | Take the steps',
    'short steps and an underpass straight ahead are named'
);
select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way(null, 200, 0, 200, 5, 200, 10, 200, 15, 200, 200);
select
    pg_temp.make('steps', 0, 200, 0),
    pg_temp.make('steps', 0, 200, 10);
select is(
    pg_temp.walk(0, 0, 200, 200), 'Head east on A | Turn left onto the footpath, then take the steps', 'two flights of steps at a turn join its instruction'
);
select pg_temp.way('A', 0, 0, 200, 0);
select pg_temp.way(null, 200, 0, 200, 50);
select pg_temp.make('steps', 0, 200, 0);
select is(pg_temp.walk(0, 0, 200, 50), 'Head east on A | Turn left onto the steps', 'steps are not named twice');

select pg_temp.way('%s <b>&', 0, 0, 200, 0);
select pg_temp.way('von-Weber-Weg {1}', 200, 0, 200, 200);
select is(pg_temp.walk(0, 0, 200, 200), 'Head east on %s <b>& | Turn left onto von-Weber-Weg {1}', 'special characters in street names are unchanged');

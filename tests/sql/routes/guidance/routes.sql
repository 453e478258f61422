-- Tests the turn-by-turn guidance in the response of safe_routes, which has the format of a Route object of the OSRM
-- routing engine. Covers its options, legs, annotations and instructions.
select plan(51);

select tests.add_streets();

-- Requests routes from one end of High Street to the other. The direct route is 580 m long, and a third of it is risky.
-- The route via Park Road is 780 m long.
create function pg_temp.ask(
    p_guidance json,
    p_via json default null,
    p_from_x float8 default 10,
    p_to_x float8 default 590,
    p_at timestamptz default '2020-06-01 23:30+01'
) returns jsonb
language sql stable
as $$
select api.safe_routes(st_x(f), st_y(f), st_x(t), st_y(t), p_at, via => p_via, guidance => p_guidance)::jsonb
from tests.town_point(p_from_x, 0) as f, tests.town_point(p_to_x, 0) as t
$$;
create function pg_temp.picked(p_answer jsonb, p_path text) returns text
language sql immutable
as $$
select string_agg(v #>> '{}', ' | ') from jsonb_path_query(p_answer, ('$.features[0].properties.guidance' || p_path)::jsonpath) as v
$$;
create function pg_temp.safest(p_options jsonb, p_path text) returns text
language sql stable
as $$
select pg_temp.picked(pg_temp.ask(('{"profile": "safest"}' || p_options)::json), p_path)
$$;
create function pg_temp.via(p_x float8, p_y float8) returns json
language sql stable
as $$
select json_build_array(array[st_x(p), st_y(p)]) from tests.town_point(p_x, p_y) as p
$$;

select ok(pg_temp.ask(null)::text !~ 'guidance|waypoints', 'there is no guidance unless it is asked for');
select is(pg_temp.ask('{"guided": "all", "details": true}'), pg_temp.ask('true'), 'all walks have details by default');
select is(
    pg_temp.ask('{"guided": "safest"}'), pg_temp.ask('true') #- '{features,0,properties,guidance}',
    'guided=safest leaves out only the guidance of the other walks'
);
select is(
    pg_temp.ask('{"guided": "safest", "profile": "safest"}'),
    pg_temp.ask('{"profile": "safest"}') #- '{features,1,properties,guidance}',
    'a walk that follows the safest does not get its guidance'
);
select is(
    pg_temp.ask('{"guided": "safest", "profile": "shortest", "alternatives": false}'),
    pg_temp.ask('{"profile": "shortest", "alternatives": false}'),
    'the only walk of a response is guided'
);
select results_eq(
    $$select jsonb_path_query(pg_temp.ask('{"details": false}'), '$.features.properties.guidance.legs.steps[*]')$$,
    $$select jsonb_path_query(pg_temp.ask('true'), '$.features.properties.guidance.legs.steps[*]')
        || '{"geometry": "", "intersections": []}'$$,
    'details=false empties only the line and the intersections of each step'
);
select is(pg_temp.ask('false'), pg_temp.ask(null), 'guidance set to false adds no guidance');
select is(
    pg_temp.ask('true') - 'waypoints' #- '{features,0,properties,guidance}' #- '{features,1,properties,guidance}',
    pg_temp.ask(null), 'guidance only adds fields to the response'
);
select results_eq(
    $$select (p #>> '{guidance,distance}')::numeric, (select sum(d::numeric) from jsonb_path_query(p, '$.guidance.legs.steps.distance') as d)
      from jsonb_path_query(pg_temp.ask('true'), '$.features.properties') as p$$,
    $$select (p ->> 'length_m')::numeric, (p ->> 'length_m')::numeric from jsonb_path_query(pg_temp.ask('true'), '$.features.properties') as p$$,
    'each walk has its own guidance, whose steps add up to the walk''s length'
);
select is(
    jsonb_path_query_array(pg_temp.ask('{"profile": "safest"}'), '$.features.properties.label'),
    '["balanced, safest", "shortest"]', 'the walk of the requested profile comes first'
);
select is(
    jsonb_path_query_array(pg_temp.ask('{"profile": "shortest", "alternatives": false}'), '$.features.properties.label'),
    '["shortest"]', 'with alternatives set to false, only the walk of the requested profile is returned'
);

select is(pg_temp.safest('{}', '.legs.steps.maneuver.type'), 'depart | turn | turn | turn | turn | arrive', 'each step has its maneuver type');
select is(pg_temp.safest('{}', '.legs.steps.maneuver.modifier'), 'left | right | right | left', 'each turn has its modifier');
select is(pg_temp.safest('{}', '.legs.steps.maneuver.bearing_before'), '0 | 90 | 0 | 90 | 180 | 90', 'each maneuver has its bearing_before');
select is(pg_temp.safest('{}', '.legs.steps.maneuver.bearing_after'), '90 | 0 | 90 | 180 | 90 | 0', 'each maneuver has its bearing_after');
select is(
    pg_temp.safest('{}', '.legs.steps[1].intersections[0]')::jsonb - 'location',
    '{"bearings": [0, 90, 270], "entry": [true, true, true], "in": 2, "out": 0}', 'an intersection lists the bearings of the streets that meet there'
);
select is(
    pg_temp.safest('{}', '.legs.steps.bannerInstructions.primary.text'),
    'Hill Lane | Park Road | Mill Lane | High Street | Your destination | You have arrived at your destination',
    'each step''s banner names the next street or the destination'
);
select is(
    pg_temp.safest('{}', '.legs.steps[0, 2].voiceInstructions.announcement'),
    'Head east on High Street. In 190 metres, turn left onto Hill Lane. | Turn left onto Hill Lane. | '
    'In 200 metres, turn right onto Mill Lane. | In 60 metres, turn right onto Mill Lane. | Turn right onto Mill Lane.',
    'a turn is announced at the start of the step and at the corner, and once more in between if the step is long'
);
select is(pg_temp.safest('{}', '.legs.steps[2].voiceInstructions.distanceAlongGeometry'), '200.1 | 60 | 15', 'a long step has announcements at its start, 60 m before the turn and 15 m before the turn');
select is(
    pg_temp.safest('{"voice_units": "imperial"}', '.legs.steps[1].voiceInstructions[0].announcement'),
    'In 350 feet, turn right onto Park Road.', 'short imperial distances are spoken in feet'
);
select is(
    pg_temp.picked(pg_temp.ask('{"voice_units": "imperial", "language": "de"}'), '.legs.steps[0].voiceInstructions[0].announcement'),
    'Richtung Osten über High Street gehen. In 0,4 Meilen erreichen Sie Ihr Ziel.', 'long imperial distances are spoken in miles'
);
select is(
    pg_temp.picked(pg_temp.ask('{"profile": "safest"}', p_to_x => 420), '.legs.steps[3].voiceInstructions[last].announcement'),
    'Turn left onto High Street, then you will arrive at your destination.', 'two maneuvers in quick succession are announced together'
);

select is(
    pg_temp.picked(pg_temp.ask('{"profile": "safest"}', p_from_x => 180), '.legs.steps[0].voiceInstructions.announcement'),
    'Head east on High Street. In 20 metres, turn left onto Hill Lane.', 'a short first step has one announcement'
);

select results_eq(
    $$select pg_temp.safest(jsonb_build_object('language', l), '.legs.steps[1].voiceInstructions[0].announcement')
      from unnest('{es,fr-CA,DE,pt_BR,hi}'::text[]) as l$$,
    array[
        'En 100 metros, gira a la derecha por Park Road.', 'Dans 100 mètres, tournez à droite sur Park Road.',
        'In 100 Metern rechts abbiegen auf Park Road.', 'Em 100 metros, vire à direita e siga por Park Road.',
        '100 मीटर बाद Park Road पर दाएँ मुड़ें।'
    ],
    'announcements are translated, whatever the spelling of the language tag'
);
select is(pg_temp.safest('{"language": "fi"}', '.voiceLocale'), 'en', 'for an unsupported language, voiceLocale shows that English is used');
select is_empty(
    $$select w.language, p.phrase from core.consent_wordings as w, core.guidance_phrases as p
      except select language, phrase from core.guidance_phrases$$,
    'every language of the platform has every phrase'
);

select is(pg_temp.picked(pg_temp.ask('true'), '.legs.annotation.risk[*]'), '0.0000 | 1.0000 | 0.0000', 'the risk annotation has a value for each segment');
select is(
    pg_temp.ask('true', p_from_x => -100, p_to_x => 100) #> '{features,0,properties,guidance,legs,0,annotation,risk}',
    '[null, 0]', 'unknown risk is null, not 0'
);
select is(pg_temp.safest('{"annotations": "speed,risk"}', '.legs.annotation.keyvalue().key'), 'risk | speed', 'only the requested annotations are returned');
select is(
    pg_temp.safest('{"annotations": false, "steps": false, "overview": false}', '.legs[0]')::jsonb - '{distance,duration,weight}'::text[],
    '{"steps": [], "summary": "High Street, Park Road"}', 'without annotations and steps a leg has only its summary and totals'
);
select is(
    st_astext(core.decode_polyline(pg_temp.safest('{"geometries": "polyline6"}', '.geometry'), 6), 6),
    st_astext(st_geomfromgeojson(pg_temp.ask(null) #> '{features,1,geometry}'), 6), 'the encoded polyline has the same coordinates as the walk''s GeoJSON line'
);

select is(
    pg_temp.picked(pg_temp.ask('true', pg_temp.via(0, 0)), '.legs.steps.maneuver.instruction'),
    'Head west on High Street | You have reached your stop | Head east on High Street | You have arrived at your destination',
    'a via point at a corner ends one leg and starts the next'
);
select is(pg_temp.picked(pg_temp.ask('true', pg_temp.via(200, 40)), '.legs.distance'), '230.1 | 430.2', 'a via point in the middle of a street ends one leg and starts the next');
select is(pg_temp.picked(pg_temp.ask('true', pg_temp.via(10, 0)), '.legs.distance'), '0.0 | 580.2', 'a via point at the start gives a first leg of zero length');
select is(
    pg_temp.picked(pg_temp.ask('{"waypoints": "0;2"}', pg_temp.via(-100, 0)), '.legs.steps[1].maneuver.instruction'),
    'Turn around and follow West Road', 'a via point that is not listed in "waypoints" ends no leg: here the walker is just told to turn around'
);
select is(
    pg_temp.picked(pg_temp.ask('true', p_to_x => 10), '.legs.steps.maneuver.type'), 'depart | arrive', 'a walk of zero length has a departure and an arrival'
);

update core.road_edges set isolation = 1, isolation_reason = 'woods'
where edge_id % 1000 = 2;
select is(pg_temp.picked(pg_temp.ask('true'), '.legs.annotation.isolation[*]'), '0.00 | 1.00 | 0.00', 'the isolation annotation has a value for each segment');
select is(
    pg_temp.picked(pg_temp.ask('true'), '.legs.steps.voiceInstructions ? (@.announcement like_regex "isolated").keyvalue().value'),
    'The way ahead is isolated for 200 metres. | <speak>The way ahead is isolated for 200 metres.</speak> | 390.1',
    'after dark an isolated stretch is announced where it begins'
);
select ok(pg_temp.picked(pg_temp.ask('true', p_at => '2020-06-01 12:00+01'), '') !~ 'is isolated', 'an isolated stretch is not announced by day');

-- Remove the crime data from all streets, and give the direct route a night penalty because it leads through the woods.
update core.road_links set all_density = null, street_density = null, night_penalty = (edge_id % 1000 = 2)::integer * 5;
select is(
    pg_temp.picked(pg_temp.ask('{"profile": "balanced"}'), '.legs.summary'), 'High Street, Park Road',
    'without crime data, the balanced profile returns the cautious walk, which avoids the woods'
);
update core.road_links set all_density = (edge_id % 1000 = 2)::integer, street_density = 0;

update core.road_edges set name = null, is_sidewalk = true, sidewalk_of = 'Long Street'
where name = 'Hill Lane';
select is(pg_temp.safest('{}', '.legs.steps[1].maneuver.instruction'), 'Turn left onto Long Street', 'a sidewalk has the name of its street');

update core.road_edges set name = '<i>&'
where name = 'Park Road';
select is(pg_temp.safest('{}', '.legs.summary'), 'High Street, ‹i›&', 'angle brackets in a summary are replaced');
select is(
    pg_temp.safest('{}', '.legs.steps[1].voiceInstructions[last].ssmlAnnouncement'),
    '<speak>Turn right onto &lt;i&gt;&amp;.</speak>', 'names are escaped in SSML'
);

update core.road_edges set name = e'"}\\\n%s';
select is(
    pg_temp.safest('{}', '.legs.steps[0].maneuver.instruction'), e'Head east on "}\\\n%s',
    'the response is valid JSON if every name has quotes, braces, backslashes and line breaks'
);

select throws_ok($$select pg_temp.ask('{"annotations": "risk,"}')$$, 'SR179', null, 'a list of annotations must not end with a comma');
select throws_ok($$select pg_temp.ask('[]')$$, 'SR179', null, 'a JSON array is rejected as guidance options');
select throws_ok($$select pg_temp.ask('{"colour": "red"}')$$, 'SR179', null, 'an unknown option is rejected');
select throws_ok($$select pg_temp.ask('{"steps": "yes"}')$$, 'SR179', null, 'an unknown option value is rejected');
select throws_ok($$select pg_temp.ask('{"annotations": "nodes"}')$$, 'SR179', null, 'an unsupported annotation is rejected');
select throws_ok($$select pg_temp.ask('{"waypoints": "0;2"}')$$, 'SR179', null, 'a waypoint index beyond the last position is rejected');
select throws_ok($$select pg_temp.ask('{"waypoints": "0;1;1"}')$$, 'SR179', null, 'a repeated waypoint index is rejected');

create table if not exists core.meanings (
    meaning text primary key,
    only_key text,
    description text not null
);
comment on table core.meanings is 'The meanings that the import of a map knows. core.tag_meanings assigns them to OSM tags.';
comment on column core.meanings.only_key is 'The key that all tags with this meaning must have; null if any key will do.';

insert into core.meanings (meaning, only_key, description)
values
('walkable', 'highway', 'People may walk on this kind of way unless a tag forbids it.'),
('walkable_if_allowed', 'highway', 'People may walk on it only if a tag or core.walking_defaults says so.'),
('path', 'highway', 'The way is no street, so it closes with the park around it.'),
('through_road', 'highway', 'The road never counts as part of an estate because of what leads to it or lies around it.'),
('allowed', 'access', 'Walkers may pass. The value also counts for the key foot, and in conditional tags.'),
('private', 'access', 'Only residents and their guests may pass. This overrides "allowed".'),
('forbidden', 'access', 'No walker may pass. This overrides "allowed" and "private".'),
('customers', null, 'Only those who have business there may pass. A tag foot overrides a tag access.'),
('fee', null, 'The path, gate or grounds are for paying visitors. On a road, only keys that end in ":foot" count.'),
('no_fee', 'fee', 'Nobody has to pay. This overrides "fee", and the value also counts for its other keys.'),
('right_of_way', null, 'The way stays public within private grounds, as one does that is tagged as allowed.'),
('winter_only', null, 'The way exists only in winter, unless its tag seasonal names another time.'),
('motor_road', null, 'The road is closed to walkers unless its foot tag allows them.'),
('not_in_use', null, 'The way is left out, because it is not built yet or no longer in use.'),
('dangerous', null, 'The way is left out as dangerous.'),
('hard_trail', null, 'A path is left out as too hard.'),
('easy_trail', null, 'A path is left out as too hard if it has this key with a value that is not listed.'),
('expressway', null, 'The road is left out unless it has a sidewalk.'),
('trunk_road', null, 'Without a sidewalk, the road is left out in a tunnel, or if it is divided and fast.'),
('busy_road', null, 'Without a sidewalk, the road is left out in all but the shortest two-way tunnels.'),
('sidewalk', 'sidewalk', 'The street has a sidewalk. The value also counts for sidewalk:left, :right and :both.'),
('no_sidewalk', 'sidewalk', 'The street has no sidewalk.'),
('separate_sidewalk', null, 'A sidewalk of the street is mapped as a way of its own.'),
('unlit', 'lit', 'The way has no working lamps.'),
('lit_part_night', 'lit', 'The lamps are off for a part of the night that the map does not name.'),
('wall', 'barrier', 'The barrier stops walkers unless a tag allows them.'),
('gate', 'barrier', 'The barrier stops walkers if it is locked. Other locked barriers stop only cars.'),
('emergency_exit', null, 'The door is no way through.'),
('business', null, 'The opening hours on a way belong to a business, such as a market, and not to the way.'),
('park', null, 'The area passes its hours on to its paths, even without a fence.'),
('enclosed', null, 'The area can be locked, even if the map shows no fence.'),
('grounds', null, 'The area passes its access and fee on to its paths, even without a fence.'),
('private_grounds', null, 'The area is private and enclosed, unless its access or foot tag allows walkers.'),
('usually_restricted', null, 'The area''s paths are for customers, unless it is tagged as free or open to walkers.'),
('for_vehicles', null, 'The fee and the customers of this area are those of vehicles, so walkers may cross it.'),
('mall', null, 'The building passes its hours on to the ways in it.'),
('place_of_help', null, 'The grounds never close, because a walker who needs help must reach the door.'),
('obstacle', null, 'Walks across a square go round this area, as they go round buildings.'),
('open_building', 'building', 'Walks across a square may pass under this building.'),
('lift', null, 'The way or node is a lift.'),
('out_of_order', null, 'The lift does not work, so it stops a wheelchair.'),
('conveyor', null, 'The way is an escalator or a moving walkway.'),
('steps', null, 'The way or node has steps.'),
('wheelchair_ramp', null, 'A wheelchair can pass these steps.'),
('stile', null, 'The node is a stile, or must be climbed like one.'),
('ladder', null, 'The way or node has a ladder.'),
('raised_kerb', null, 'The kerb stops a wheelchair, whatever its other tags say.'),
('low_kerb', null, 'A wheelchair can pass the kerb, unless its tagged height is too great.'),
('narrow', null, 'The barrier is too narrow for a wheelchair.'),
('unfit_for_wheels', null, 'A wheelchair cannot use the way, node or place.'),
('fit_for_wheels', null, 'A wheelchair can use the way, node or place. This overrides "narrow" and "unfit_for_wheels".'),
('difficult_for_wheels', null, 'Such a way costs a step-free walk ten times as much. The surface of a street with sidewalks only makes it doubtful.'),
('smooth', null, 'The way counts as known to be step-free. A crossing also needs low kerbs.'),
('doubtful_for_wheels', null, 'A way with this tag, or with such a barrier or door, is not known to be step-free.'),
('no_entrance', 'entrance', 'A walk to a place never ends at this kind of door.'),
('closed_entrance', 'access', 'A walk to a place never ends at a door with this value of access or foot.'),
('public_entrance', 'access', 'A door or gate with this value of access or foot is for all visitors.'),
('fence', 'barrier', 'The line separates a place from the street behind it.'),
('gap_in_fence', 'barrier', 'The node leads through such a line, unless it is locked or private.'),
('woods', null, 'Ways in this area may be isolated, with the reason "woods".'),
('cemetery', null, 'Ways in this area may be isolated, with the reason "cemetery".'),
('parkland', null, 'Ways in this area may be isolated, with the reason "park".'),
('industrial', null, 'Ways in this area may be isolated, with the reason "industrial".'),
('staffed', null, 'The place has staff and customers, as a shop has.'),
('empty_at_night', 'building', 'The building is no sign that people are nearby.'),
('public_road', 'highway', 'A path beside this road may be its sidewalk, even if the road is closed to walkers.')
on conflict (meaning) do update set only_key = excluded.only_key, description = excluded.description;

create table if not exists core.tag_meanings (
    meaning text not null references core.meanings on delete cascade,
    key text not null,
    value text not null,
    primary key (meaning, key, value)
);
comment on table core.tag_meanings is 'What each OSM tag means to the import of a map. A DBA may insert, update and delete rows, and migrations keep those changes.';
comment on column core.tag_meanings.value is 'The tag''s value. If the meaning has no only_key, "*" stands for any value.';

create table if not exists core.installed_tag_meanings (
    meaning text not null references core.meanings on delete cascade,
    key text not null,
    value text not null,
    primary key (meaning, key, value)
);
comment on table core.installed_tag_meanings is 'The rows of core.tag_meanings as the release has them. A migration applies only its differences from these rows, so it keeps what a DBA has changed.';

with lists (meaning, key, list) as (
    values
    ('walkable', 'highway', 'trunk trunk_link primary primary_link secondary secondary_link tertiary tertiary_link'),
    ('walkable', 'highway', 'unclassified residential living_street road service track'),
    ('walkable', 'highway', 'pedestrian footway path steps corridor platform crossing elevator'),
    ('walkable_if_allowed', 'highway', 'cycleway bridleway'),
    ('path', 'highway', 'footway path pedestrian steps track cycleway bridleway corridor'),
    ('through_road', 'highway', 'trunk primary secondary tertiary'),
    ('allowed', 'access', 'yes designated permissive destination official customers customer visitors public allowed'),
    ('private', 'access', 'private residents permit members employees staff students licence license discouraged'),
    ('forbidden', 'access', 'no use_sidepath military restricted emergency agricultural forestry delivery service'),
    -- A sign that means access=destination is for vehicles.
    ('customers', 'access', 'customers customer visitors'),
    ('customers', 'foot', 'customers customer visitors destination'),
    ('fee', 'fee', '*'),
    ('fee', 'toll', '*'),
    ('fee', 'charge', '*'),
    ('fee', 'fee:foot', '*'),
    ('fee', 'toll:foot', '*'),
    ('fee', 'barrier', 'toll_booth ticket_barrier'),
    ('fee', 'amenity', 'ticket_validator'),
    ('no_fee', 'fee', 'no none free donation voluntary optional unknown'),
    ('right_of_way', 'designation', 'public_footpath public_bridleway restricted_byway byway_open_to_all_traffic'),
    ('winter_only', 'ice_road', 'yes'),
    ('winter_only', 'winter_road', 'yes'),
    ('winter_only', 'surface', 'ice snow'),
    ('motor_road', 'motorroad', 'yes'),
    ('not_in_use', 'disused', 'yes'),
    ('not_in_use', 'abandoned', 'yes'),
    ('not_in_use', 'construction', 'yes'),
    ('not_in_use', 'proposed', 'yes'),
    ('not_in_use', 'impassable', 'yes'),
    ('not_in_use', 'status', 'impassable'),
    ('dangerous', 'tidal', 'yes'),
    ('hard_trail', 'via_ferrata_scale', '*'),
    -- These grades are easy enough for a walk home in the dark. Valhalla also rejects harder ones by default.
    ('easy_trail', 'sac_scale', 'hiking strolling'),
    ('easy_trail', 'trail_visibility', 'excellent good intermediate'),
    ('expressway', 'expressway', 'yes'),
    ('trunk_road', 'highway', 'trunk trunk_link'),
    ('busy_road', 'highway', 'primary primary_link secondary secondary_link tertiary_link'),
    ('sidewalk', 'sidewalk', 'yes both left right'),
    ('no_sidewalk', 'sidewalk', 'no none'),
    ('separate_sidewalk', 'sidewalk', 'separate separate_double detached sidepath'),
    ('separate_sidewalk', 'sidewalk:both', 'separate'),
    ('separate_sidewalk', 'sidewalk:left', 'separate'),
    ('separate_sidewalk', 'sidewalk:right', 'separate'),
    ('separate_sidewalk', 'footway', 'separate'),
    ('separate_sidewalk', 'foot', 'optional_sidepath'),
    ('unlit', 'lit', 'no disused'),
    ('lit_part_night', 'lit', 'limited interval'),
    ('wall', 'barrier', 'wall city_wall retaining_wall fence hedge'),
    ('gate', 'barrier', 'gate kissing_gate hampshire_gate wicket_gate sliding_gate door entrance'),
    ('gate', 'barrier', 'turnstile full-height_turnstile security_control ticket_barrier yes'),
    ('emergency_exit', 'entrance', 'emergency'),
    ('emergency_exit', 'exit', 'emergency'),
    ('emergency_exit', 'door', 'emergency'),
    ('business', 'amenity', '*'),
    ('business', 'shop', '*'),
    ('business', 'office', '*'),
    ('business', 'craft', '*'),
    ('business', 'tourism', '*'),
    ('business', 'healthcare', '*'),
    ('business', 'barrier', 'toll_booth'),
    ('park', 'leisure', 'park garden nature_reserve recreation_ground common playground dog_park'),
    ('park', 'landuse', 'cemetery recreation_ground village_green allotments'),
    ('park', 'amenity', 'grave_yard'),
    ('enclosed', 'tourism', 'zoo theme_park aquarium'),
    ('enclosed', 'leisure', 'water_park stadium miniature_golf'),
    ('grounds', 'landuse', '*'),
    ('grounds', 'leisure', '*'),
    ('grounds', 'tourism', '*'),
    ('grounds', 'historic', '*'),
    ('grounds', 'amenity', 'school kindergarten college university monastery grave_yard'),
    ('grounds', 'aeroway', 'aerodrome'),
    ('grounds', 'man_made', 'works water_works wastewater_plant'),
    ('grounds', 'natural', 'beach'),
    ('grounds', 'power', 'plant substation'),
    ('private_grounds', 'landuse', 'military'),
    ('private_grounds', 'military', 'barracks base naval_base airfield danger_area range training_area'),
    ('private_grounds', 'amenity', 'prison'),
    ('private_grounds', 'residential', 'gated gated_community'),
    ('private_grounds', 'gated', 'yes'),
    ('private_grounds', 'gated_community', 'yes'),
    ('usually_restricted', 'tourism', 'zoo theme_park aquarium'),
    ('usually_restricted', 'leisure', 'water_park'),
    ('usually_restricted', 'landuse', 'construction quarry landfill'),
    ('for_vehicles', 'amenity', 'parking motorcycle_parking bicycle_parking fuel charging_station'),
    ('for_vehicles', 'leisure', 'marina'),
    ('mall', 'shop', 'mall'),
    ('mall', 'amenity', 'marketplace'),
    ('place_of_help', 'amenity', 'hospital police fire_station'),
    ('obstacle', 'natural', 'water'),
    ('obstacle', 'amenity', 'fountain'),
    ('obstacle', 'landuse', 'construction'),
    ('open_building', 'building', 'no roof carport bridge'),
    ('lift', 'highway', 'elevator'),
    ('out_of_order', 'operational_status', 'closed broken out_of_order non_operational non-operational'),
    ('conveyor', 'conveying', 'yes forward backward reversible'),
    ('conveyor', 'conveyor', 'yes'),
    ('conveyor', 'escalator', 'yes'),
    ('steps', 'highway', 'steps'),
    ('steps', 'area:highway', 'steps'),
    ('steps', 'barrier', 'step steps'),
    ('wheelchair_ramp', 'ramp:wheelchair', 'yes'),
    ('stile', 'barrier', 'stile horse_stile'),
    ('stile', 'highway', 'stile'),
    ('ladder', 'highway', 'ladder'),
    ('ladder', 'barrier', 'ladder'),
    ('ladder', 'ladder', 'yes'),
    ('raised_kerb', 'kerb', 'raised'),
    ('raised_kerb', 'kerb:left', 'raised'),
    ('raised_kerb', 'kerb:right', 'raised'),
    ('raised_kerb', 'sloped_curb', 'no'),
    ('low_kerb', 'kerb', 'lowered flush no none'),
    ('low_kerb', 'sloped_curb', 'yes both'),
    ('narrow', 'barrier', 'turnstile full-height_turnstile kissing_gate cycle_barrier motorcycle_barrier'),
    ('narrow', 'door', 'revolving'),
    ('unfit_for_wheels', 'wheelchair', 'no impassable bad'),
    ('unfit_for_wheels', 'stroller', 'no'),
    ('unfit_for_wheels', 'smoothness', 'very_bad horrible very_horrible impassable'),
    ('unfit_for_wheels', 'surface', 'sand mud stepping_stones'),
    ('unfit_for_wheels', 'ford', 'stepping_stones'),
    ('unfit_for_wheels', 'barrier', 'log debris handrail guard_rail'),
    ('fit_for_wheels', 'wheelchair', 'yes designated'),
    ('difficult_for_wheels', 'surface', 'grass grass_paver ground dirt earth soil clay woodchips mulch'),
    ('difficult_for_wheels', 'surface', 'gravel pebblestone rock rocks shells cobblestone unhewn_cobblestone'),
    ('difficult_for_wheels', 'tracktype', 'grade4 grade5'),
    ('difficult_for_wheels', 'incline', 'steep very_steep up_steep down_steep steep_up steep_down'),
    ('smooth', 'surface', 'paved asphalt concrete concrete:plates paving_stones'),
    ('smooth', 'smoothness', 'excellent good intermediate'),
    ('doubtful_for_wheels', 'wheelchair', 'limited partial'),
    ('doubtful_for_wheels', 'smoothness', 'bad'),
    ('doubtful_for_wheels', 'surface', 'unpaved sett cobblestone:flattened metal_grid'),
    ('doubtful_for_wheels', 'tracktype', 'grade3'),
    ('doubtful_for_wheels', 'incline', 'up down yes up/down'),
    ('doubtful_for_wheels', 'barrier', 'yes block chain rope bar jersey_barrier cattle_grid'),
    ('no_entrance', 'entrance', 'no exit emergency service garage parking cellar basement'),
    ('closed_entrance', 'access', 'no delivery emergency'),
    ('public_entrance', 'access', 'yes permissive designated destination customers'),
    ('fence', 'barrier', 'wall city_wall retaining_wall fence hedge ditch'),
    ('gap_in_fence', 'barrier', 'gate entrance kissing_gate wicket_gate swing_gate lift_gate stile'),
    ('woods', 'natural', 'wood scrub heath wetland'),
    ('woods', 'landuse', 'forest'),
    ('woods', 'leisure', 'nature_reserve'),
    ('cemetery', 'landuse', 'cemetery'),
    ('cemetery', 'amenity', 'grave_yard'),
    ('parkland', 'leisure', 'park garden recreation_ground common golf_course'),
    ('parkland', 'landuse', 'recreation_ground allotments'),
    ('industrial', 'landuse', 'industrial port brownfield quarry landfill'),
    ('staffed', 'amenity', 'bar pub restaurant cafe fast_food nightclub cinema theatre pharmacy police hospital fuel'),
    ('staffed', 'tourism', 'hotel hostel'),
    ('empty_at_night', 'building', 'no industrial warehouse garage garages carport parking shed hut roof ruins hangar'),
    ('empty_at_night', 'building', 'barn greenhouse service construction storage_tank toilets kiosk chapel mausoleum'),
    ('public_road', 'highway', 'trunk primary secondary tertiary unclassified residential living_street'),
    ('public_road', 'highway', 'primary_link secondary_link tertiary_link busway')
),

released as (
    select
        l.meaning,
        l.key,
        string_to_table(l.list, ' ') as value
    from lists as l
),

withdrawn as (
    delete from core.installed_tag_meanings as i
    where
        not exists (
            select from released as r
            where (r.meaning, r.key, r.value) = (i.meaning, i.key, i.value)
        )
    returning i.meaning, i.key, i.value
),

removed as (
    delete from core.tag_meanings as t
    using withdrawn as w
    where (t.meaning, t.key, t.value) = (w.meaning, w.key, w.value)
),

added as (
    insert into core.installed_tag_meanings (meaning, key, value)
    select * from released
    on conflict do nothing
    returning meaning, key, value
)

insert into core.tag_meanings (meaning, key, value)
select * from added
on conflict do nothing;

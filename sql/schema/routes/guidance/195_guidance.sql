-- Turn-by-turn guidance: its phrases, and the types that its functions pass to each other.
--
-- Those functions loop over arrays instead of querying them, because starting a query costs as much as a hundred
-- expressions. They return JSON as text, because jsonb would be taken apart and built again at every level of nesting.
-- Every name and sentence in that text must pass through to_json.
create table if not exists core.guidance_phrases (
    language text not null,
    phrase text not null,
    words text not null,
    primary key (language, phrase)
);
comment on table core.guidance_phrases is 'The words of turn-by-turn instructions in each language.';
comment on column core.guidance_phrases.phrase is 'The key of the phrase. languages/en/guidance.toml lists the arguments of each phrase.';
comment on column core.guidance_phrases.words is 'A template for format(), capitalised as in the middle of a sentence.';
grant select on core.guidance_phrases to saferoute_api;

create table if not exists core.place_phrases (
    language text not null,
    phrase text not null,
    words text not null,
    primary key (language, phrase)
);
comment on table core.place_phrases is 'The words that describe a position, and the notices of the search, in each language.';
comment on column core.place_phrases.phrase is 'The key of the phrase, such as "a near b".';
comment on column core.place_phrases.words is 'A template for format().';
grant select on core.place_phrases to saferoute_api, saferoute_tasks;

do $$
begin
    if to_regtype('core.walk_segment') is null then
        create type core.walk_segment as (
            from_at point,
            to_at point,
            starts_m float8,
            length_m float8,
            name text,
            kind text,
            risk float8,
            isolation float8,
            side_bearings integer[],
            fork_bearings float8[],
            crossing text,
            crossed_road text,
            is_fast boolean,
            fork_edge_ids bigint[],
            bearing float8,
            privacy text,
            passage text
        );
    end if;
    if to_regtype('core.walk_bend') is null then
        create type core.walk_bend as (
            first_corner integer,
            main_corner integer,
            last_corner integer,
            bearing_before float8,
            bearing_after float8,
            modifier text
        );
    end if;
    if to_regtype('core.maneuver') is null then
        create type core.maneuver as (
            segment integer,
            type text,
            modifier text,
            bearing_before float8,
            bearing_after float8,
            name text,
            kind text,
            notes_before jsonb,
            notes_after jsonb
        );
    end if;
end
$$;
comment on type core.walk_segment is 'The straight piece of a walk between two consecutive positions of its line.';
comment on column core.walk_segment.from_at is 'Longitude and latitude of its start.';
comment on column core.walk_segment.starts_m is 'Metres from the start of the walk.';
comment on column core.walk_segment.name is 'The name of the way, or of the street whose sidewalk it is; null if there is none.';
comment on column core.walk_segment.kind is 'sidewalk, tunnel, escalator, or else the OSM highway tag.';
comment on column core.walk_segment.risk is 'Risk from 0 to 1 at the hour of the walk; null if unknown.';
comment on column core.walk_segment.isolation is 'The fraction, 0 to 1, of the segment''s street that is isolated.';
comment on column core.walk_segment.side_bearings is 'The distinct whole bearings, in ascending order, of the ways at the segment''s start that the walk does not use; null if the start is not a junction.';
comment on column core.walk_segment.fork_bearings is 'The exact bearings of those ways that lead roughly straight on; null if there is none. core.fork_side decides whether they make a fork.';
comment on column core.walk_segment.fork_edge_ids is 'The edge of each of fork_bearings.';
comment on column core.walk_segment.bearing is 'The core.bearing from its start to its end.';
comment on column core.walk_segment.crossing is 'As in core.road_crossing if the walk crosses a road at the segment''s start; otherwise null.';
comment on column core.walk_segment.crossed_road is 'The name of that road.';
comment on column core.walk_segment.is_fast is 'As in core.road_links.';
comment on column core.walk_segment.privacy is 'As in core.road_edges.';
comment on column core.walk_segment.passage is 'As in core.turn. Only the first segment of an edge has a lift.';
comment on type core.walk_bend is 'A place where a walk changes direction, from point first_corner to point last_corner of its line.';
comment on column core.walk_bend.main_corner is 'The point where most of the turning happens.';
comment on column core.walk_bend.modifier is 'The core.turn_modifier of the angle between the two bearings.';
comment on type core.maneuver is 'The action that a walker takes at the start of a step.';
comment on column core.maneuver.segment is 'Index of the step''s first segment. For an arrival it is one past the last segment.';
comment on column core.maneuver.type is 'OSRM''s type: depart, turn, continue, fork, new name, notification or arrive. Ours are "roundabout left" and "roundabout right".';
comment on column core.maneuver.modifier is 'OSRM''s modifier, such as slight left. For an arrival, the side of the destination.';
comment on column core.maneuver.name is 'The name of the street that the step follows; null if it has none.';
comment on column core.maneuver.kind is 'The kind of way, as in core.walk_segment. It describes a way that has no name.';
comment on column core.maneuver.notes_before is 'What the walker crosses or passes just before the maneuver, as an array of {phrase, road}; null if nothing.';
comment on column core.maneuver.notes_after is 'The same for just after the maneuver. A notification consists only of these.';

insert into core.error_codes (code, http_status, message, hint) values
('SR179', 400, 'An option of the guidance is unknown or has a wrong value.', 'Correct that option.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;

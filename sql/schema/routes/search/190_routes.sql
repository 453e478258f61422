-- Composite types for passing data between the functions that describe a walk.
do $$
begin
    if to_regtype('core.turn') is null then
        create type core.turn as (
            street text,
            starts_m float8,
            exposed_m float8,
            risk float8,
            heading float8,
            bend float8,
            isolated_before_m float8,
            fast_before_m float8,
            privacy text,
            passage text
        );
    end if;
    if to_regtype('core.isolated_leg') is null then
        create type core.isolated_leg as (
            starts_m float8,
            length_m float8,
            isolated_m float8,
            street text,
            reason text,
            geom geometry
        );
    end if;
    if to_regtype('core.risky_leg') is null then
        create type core.risky_leg as (
            leg integer,
            city_id integer,
            starts_m float8,
            length_m float8,
            risk float8,
            geom geometry
        );
    end if;
    if to_regtype('core.road_crossing') is null then
        create type core.road_crossing as (
            at_m float8,
            road text,
            crossing text
        );
    end if;
    if to_regtype('core.walk_piece') is null then
        create type core.walk_piece as (
            edge_id bigint,
            length_m float8,
            isolation float8,
            vertex_id bigint,
            risk float8,
            is_fast boolean,
            name text,
            kind text,
            geom geometry,
            privacy text,
            passage text
        );
    end if;
    if to_regtype('core.offered_walk') is null then
        create type core.offered_walk as (
            aversions float8[],
            best_for float8,
            length_m float8,
            known_m float8,
            begins_known boolean,
            exposure_m float8,
            lit_m float8,
            unlit_m float8,
            line geometry,
            turns core.turn[],
            risky_legs core.risky_leg[],
            isolated_m float8,
            isolated_legs core.isolated_leg[],
            fast_m float8,
            unmarked_crossings core.road_crossing[],
            crossings core.road_crossing[],
            pieces core.walk_piece[],
            risk_verdict text,
            off_street_m float8,
            carriageway_m float8,
            night_penalty_m float8,
            step_free_unknown_m float8,
            is_map_old boolean,
            quiet_penalty_m float8
        );
    end if;
end
$$;
comment on type core.turn is 'The point at which a step of a walk begins.';
comment on column core.turn.street is 'The name of the street, or its kind if it has no name.';
comment on column core.turn.starts_m is 'Metres from the start of the walk.';
comment on column core.turn.exposed_m is 'The exposure (sum of length * risk) of the walk up to this point.';
comment on column core.turn.risk is 'Risk, 0 to 1, of the step''s first road link at the hour of the walk, from core.assumed_risk.';
comment on column core.turn.heading is 'Direction in degrees from north, negative to the west; null for a walk of zero length.';
comment on column core.turn.bend is 'Turn angle in degrees, positive to the right; null at the start.';
comment on column core.turn.isolated_before_m is 'How many metres of the walk before this point are on isolated streets.';
comment on column core.turn.fast_before_m is 'How many metres of the walk before this point are on fast roads.';
comment on column core.turn.privacy is 'As in core.road_edges, for the step''s first edge.';
comment on column core.turn.passage is 'The core.lift_between at the step''s start, or else the core.passage of its first edge, or "roundabout". See also core.with_roundabouts.';
comment on type core.isolated_leg is 'A piece of a walk that is wholly or partly isolated.';
comment on column core.isolated_leg.starts_m is 'Metres from the start of the walk.';
comment on column core.isolated_leg.street is 'The street name, as in the walk''s steps; null if the map has no way there.';
comment on column core.isolated_leg.reason is 'Why the leg is isolated, as in core.road_edges.isolation_reason.';
comment on column core.isolated_leg.geom is 'A line or a point, EPSG:4326.';
comment on type core.risky_leg is 'A leg whose risk is known to be high. A leg is the part of a walk along one road link.';
comment on column core.risky_leg.leg is 'The leg''s position among all legs of the walk, counted from 1.';
comment on column core.risky_leg.starts_m is 'Metres from the start of the walk.';
comment on column core.risky_leg.geom is 'The line in walking direction, EPSG:4326.';
comment on type core.road_crossing is 'A place at which a walk crosses a main road, at_m metres from its start. The other fields are those of core.road_contact. Guidance adds changes of side, whose crossing is "uncounted".';
comment on type core.walk_piece is 'What guidance needs to know about the part of a walk along one road link. See core.walk_segment for the fields that it shares.';
comment on column core.walk_piece.vertex_id is 'The vertex at which the piece begins; null if it begins within the link.';
comment on column core.walk_piece.geom is 'The line in walking direction, EPSG:4326.';
comment on type core.offered_walk is 'A walk offered to the caller. A search tries several aversions (how strongly risk is avoided), and those that lead to the same walk share one value of this type.';
comment on column core.offered_walk.aversions is 'The requested aversions, in ascending order, for which this walk is offered. For each, it has the lowest sum of core.link_cost, unless the cheapest walk would be too long (see best_for).';
comment on column core.offered_walk.best_for is 'The highest aversion at which a search found this walk to be the cheapest. It is lower than the requested aversion if the cheapest walk at the requested aversion exceeds the allowed detour.';
comment on column core.offered_walk.known_m is 'Metres of the walk that a crime source covers.';
comment on column core.offered_walk.begins_known is 'Whether a crime source covers the start. For a walk of zero length, this is the only measure of coverage.';
comment on column core.offered_walk.exposure_m is 'Sum of length * risk over the walk. Walking this many metres at the highest risk (1) would give the same exposure.';
comment on column core.offered_walk.lit_m is 'Metres of the walk along streets that the map marks as lit.';
comment on column core.offered_walk.unlit_m is 'Metres of the walk along streets that the map marks as unlit. The lighting of the rest is unknown.';
comment on column core.offered_walk.line is 'The line in walking direction, EPSG:4326.';
comment on column core.offered_walk.risky_legs is 'The legs with a high risk; null if there are none.';
comment on column core.offered_walk.isolated_legs is 'The isolated legs in walking order; null if there are none.';
comment on column core.offered_walk.fast_m is 'Metres of the walk along fast roads; null if the traffic of the map has not been judged.';
comment on column core.offered_walk.unmarked_crossings is 'The crossings of main roads that have no lights or markings, or are forbidden; null or empty if there are none.';
comment on column core.offered_walk.crossings is 'All crossings of main roads, marked or not. It may be null if no guidance was requested.';
comment on column core.offered_walk.risk_verdict is 'The core.risk_verdict on the city''s map.';
comment on column core.offered_walk.off_street_m is 'The isolated metres in woods, parks, cemeteries and tunnels, and on paths away from streets.';
comment on column core.offered_walk.carriageway_m is 'Metres of the walk along streets whose sidewalks are ways of their own.';
comment on column core.offered_walk.night_penalty_m is 'Sum of length * night penalty over the walk, at every hour.';
comment on column core.offered_walk.quiet_penalty_m is 'Sum of length * core.quiet_penalty over the walk; null by day.';
comment on column core.offered_walk.step_free_unknown_m is 'Metres of the walk that are not known to be step-free; null unless the trip is step-free.';
comment on column core.offered_walk.is_map_old is 'Whether a step-free walk uses a map that was imported without the tags for it.';
comment on column core.offered_walk.pieces is 'The pieces that have a length, in walking order; null if there is none, or if no guidance was requested.';

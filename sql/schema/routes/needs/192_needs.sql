-- Types for a walker's pace, step-free walks and places to keep away from. No table stores those places.
do $$
begin
    if to_regtype('core.walker_needs') is null then
        create type core.walker_needs as (speed_mps float8, is_step_free boolean, keep_away circle[]);
    end if;
    if to_regtype('core.near_piece') is null then
        create type core.near_piece as (
            edge_id bigint, begins float8, ends float8, surcharge_m integer, inside_m real, is_nearer boolean
        );
    end if;
    if to_regtype('core.needs_report') is null then
        create type core.needs_report as (
            step_free_unknown_m numeric, keep_away_m numeric, cautions text[], warning text
        );
    end if;
end
$$;
comment on type core.walker_needs is 'What a walker asks of every walk. See core.checked_needs.';
comment on column core.walker_needs.keep_away is
'The places to keep away from, or null. A centre is a longitude and a latitude, and a radius is in metres.';
comment on type core.near_piece is
'The part of an edge between two fractions of its length, in or near a circle to keep away from.';
comment on column core.near_piece.surcharge_m is
'What the piece costs in addition, in metres at the highest risk; null if no walk may use it.';
comment on column core.near_piece.inside_m is 'The metres inside the circle.';
comment on column core.near_piece.is_nearer is 'Whether it is over 10 m nearer to the centre than every stop is; null outside.';
comment on type core.needs_report is 'The properties of a walk that say how well it meets core.walker_needs.';

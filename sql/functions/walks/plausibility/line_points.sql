create or replace function core.line_points(p_places geometry[], p_times timestamptz[], p_accuracies real[])
returns table (recorded_at timestamptz, geom geometry, is_drawn boolean)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        p.at,
        p.place,
        p.is_shown and (
            core.position_quality(p.accuracy_m) <> 'useless'
            or not bool_or(p.is_shown and core.position_quality(p.accuracy_m) <> 'useless') over ()
        )
    from core.places_in_order(p_places, p_times) as o (places)
    cross join lateral unnest(p_times, o.places, p_accuracies, core.shown_points(o.places, p_times, p_accuracies))
    with ordinality as p (at, place, accuracy_m, is_shown, nth)
    order by p.nth;
end
$$;

comment on function core.line_points(geometry[], timestamptz[], real[]) is
'Returns the positions (EPSG:4326) in order, each with a flag that says whether it is drawn in the line of a track. A line cannot show accuracy, so positions that core.position_quality rates as "useless" are drawn only if there are no others.';
grant execute on function core.line_points(geometry[], timestamptz[], real[])
to saferoute_api, saferoute_live, saferoute_tasks;

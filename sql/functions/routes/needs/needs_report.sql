create or replace function core.needs_report(
    p_trip core.trip, p_walk core.found_walk, p_route core.offered_walk, p_pieces core.near_piece[]
) returns core.needs_report
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    c_junction_m constant float8 := 20; -- Crossing at a junction can take this much of a carriageway.
    v_report core.needs_report;
    v_carriageway_m constant float8 := case when p_trip.is_step_free then p_route.carriageway_m end;
    v_is_nearer boolean; -- This stays null unless the walk enters a circle.
begin
    v_report.step_free_unknown_m := core.rounded(p_route.step_free_unknown_m, 0.1);
    if p_trip.entered_circles is not null then
        select coalesce(ceil(sum(p.inside_m)), 0), bool_or(p.is_nearer) into v_report.keep_away_m, v_is_nearer
        from unnest(p_walk.edge_ids, p_walk.from_fractions, p_walk.to_fractions) as u (edge_id, begins, ends)
        inner join unnest(p_pieces) as p using (edge_id)
        where p.begins = least(u.begins, u.ends) and p.ends = greatest(u.begins, u.ends);
    elsif p_trip.kept_away is not null then
        v_report.keep_away_m := 0;
    end if;
    v_report.cautions := array_remove(array[
        case when v_is_nearer is not null then 'inside_keep_away' end,
        case when v_is_nearer then 'approaches_keep_away' end,
        case when v_carriageway_m > c_junction_m then 'step_free_carriageway' end,
        case when p_route.is_map_old then 'step_free_old_map' end,
        case when v_report.step_free_unknown_m > 0 then 'step_free_unknown' end
    ], null);
    v_report.warning := nullif(concat_ws(' ',
        case when v_is_nearer is not null then 'The walk begins, stops or ends inside an area to keep away from.' end,
        case when v_is_nearer then 'On the way, it comes even nearer to that place.' end,
        case when v_carriageway_m > c_junction_m then format(
            'For %s m, the walk follows the carriageway instead of the sidewalk.', round(v_carriageway_m)) end,
        case when v_report.step_free_unknown_m > 0 then format(
            'For %s of the walk''s %s m, the way is not known to be step-free. It may be rough or steep.',
            round(v_report.step_free_unknown_m), round(core.rounded(p_walk.length_m, 0.1))) end), '');
    return v_report;
end
$$;

comment on function core.needs_report(core.trip, core.found_walk, core.offered_walk, core.near_piece[]) is
'Returns how far a walk is known to be step-free and to keep away from places, if the trip asks for that. '
'p_route is its core.measure_walk, and p_pieces come from core.pieces_of_walks.';
grant execute on function core.needs_report(core.trip, core.found_walk, core.offered_walk, core.near_piece[])
to saferoute_api;

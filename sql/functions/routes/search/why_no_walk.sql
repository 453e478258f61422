create or replace function core.why_no_walk(p_trip core.trip, out detail text, out argument text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_names constant text[] := array(
        select c.name from core.cities as c where c.city_id in (p_trip.city_id, p_trip.to_city_id)
        order by c.city_id <> p_trip.city_id);
begin
    -- Give up one restriction after the other, until a walk exists.
    detail := 'The only way there is closed at that hour.';
    argument := 'depart_at';
    while (core.find_walk(p_trip, 0, false)).edge_ids is null loop
        if p_trip.avoided <> '{}' then
            p_trip.avoided := '{}';
            detail := 'The only way there is along a street to avoid.';
            argument := 'avoid';
        elsif p_trip.kept_away <> '{}' then
            p_trip.kept_away := null;
            p_trip.near_pieces := null;
            detail := format(
                'Every %sway there passes a place to keep away from. A smaller radius may leave one open.',
                case when p_trip.is_step_free then 'step-free ' end);
            argument := 'keep_away';
        elsif p_trip.is_step_free then
            p_trip.is_step_free := false;
            detail := 'The map shows no step-free way there.';
            argument := 'step_free';
        else
            detail := case when cardinality(v_names) = 2 then format(
                'The maps of %s and %s share no streets there: import one map that holds both positions.',
                v_names[1], v_names[2]) end;
            argument := null;
            return;
        end if;
    end loop;
end
$$;

comment on function core.why_no_walk(core.trip) is
'Returns a sentence that explains to the user why a trip has no walk, or null if the map simply does not connect its stops. argument names the argument that rules out the only way.';
grant execute on function core.why_no_walk(core.trip) to saferoute_api;

create or replace function core.why_no_walk(p_trip core.trip, out detail text, out argument text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_names constant text[] := array(
        select c.name from core.cities as c where c.city_id in (p_trip.city_id, p_trip.to_city_id)
        order by c.city_id <> p_trip.city_id);
begin
    if cardinality(v_names) = 2 then
        detail := format(
            'The maps of %s and %s share no streets there: import one map that holds both positions.', v_names[1], v_names[2]);
    elsif (core.find_walk(p_trip, 0, false)).edge_ids is not null then
        detail := 'The only way there is closed at that hour.';
        argument := 'depart_at';
    elsif p_trip.avoided <> '{}' then
        detail := 'The only way there is along a street to avoid.';
        argument := 'avoid';
    end if;
end
$$;

comment on function core.why_no_walk(core.trip) is
'Returns a sentence that explains to the user why a trip has no walk, or null if the map simply does not connect its stops. argument names the argument that rules out the only way.';
grant execute on function core.why_no_walk(core.trip) to saferoute_api;

create or replace function core.walk_crossings(p_edge_ids bigint[], p_from_fractions float8[], p_to_fractions float8[])
returns core.road_crossing[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
begin
    return (
        select core.crossings_of_legs(p_edge_ids, p_from_fractions, p_to_fractions, array_agg(l.leg), array_agg(l.starts_m))
        from (
            select u.leg, e.road_contacts, coalesce(sum(abs(u.to_fraction - u.from_fraction) * e.length_m) over (
                order by u.leg rows between unbounded preceding and 1 preceding), 0) as starts_m
            from unnest(p_edge_ids, p_from_fractions, p_to_fractions) with ordinality as u (edge_id, from_fraction, to_fraction, leg)
            inner join core.road_edges as e on e.edge_id = u.edge_id
        ) as l
        where l.road_contacts is not null
    );
end
$$;

comment on function core.walk_crossings(bigint[], float8[], float8[]) is
'Returns the places at which a walk crosses a main road, in walking order. The arguments are those of core.found_walk.';
grant execute on function core.walk_crossings(bigint[], float8[], float8[]) to saferoute_api;

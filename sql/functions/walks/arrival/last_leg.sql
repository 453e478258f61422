create or replace function core.last_leg(p_route_m geometry, p_destination_m geometry) returns real
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_steps constant integer := least(greatest(ceil(st_length(p_route_m) / 20), 2), 2000);
begin
    return (
        with steps as (
            select p.path[1] as nth, st_distance(p.geom, p_destination_m) as away_m
            from st_dump(st_lineinterpolatepoints(p_route_m, 1.0 / v_steps)) as p
        )

        select max(s.nth)::real / v_steps from steps as s
        where s.away_m <= 70 and s.nth < (select max(f.nth) from steps as f where f.away_m > 120)
    );
end
$$;

comment on function core.last_leg(geometry, geometry) is
'Returns the fraction of a route at which it last passes its destination and leads away again, or null if it never does. Both are in projected coordinates (metres).';
grant execute on function core.last_leg(geometry, geometry) to saferoute_api;

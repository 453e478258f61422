create or replace function routing.link_page(p_city_id integer, p_after bigint, p_limit integer) returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
as $$
begin
    return (
        select string_agg(
            int8send(l.edge_id) || int8send(l.source) || int8send(l.target) || point_send(l.source_at) || point_send(l.target_at)
            || int8send(l.walkable_direction) || int8send(l.neighbourhood) || float8send(l.length_m)
            || float8send(coalesce(l.all_density, 'NaN')) || float8send(coalesce(l.street_density, 'NaN'))
            || float8send(coalesce(l.assumed_all_density, 'NaN')) || float8send(coalesce(l.assumed_street_density, 'NaN'))
            || float8send(l.night_penalty) || float8send(l.base_penalty) || float8send(l.quiet_penalty) || float8send(l.crossing_penalty),
            '' order by l.edge_id
        )
        from (
            select * from core.road_links as r
            where r.city_id = p_city_id and (p_after is null or r.edge_id > p_after)
            order by r.edge_id
            limit p_limit
        ) as l
    );
end
$$;

comment on function routing.link_page(integer, bigint, integer) is
'Returns up to p_limit road links of a city that follow the id p_after, as packed big-endian numbers of 8 bytes, or null after the last link. Unknown densities are NaN. Running route engines depend on this layout.';
alter function routing.link_page(integer, bigint, integer) owner to saferoute_api;
grant execute on function routing.link_page(integer, bigint, integer) to authenticator;

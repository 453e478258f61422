create or replace function core.step_barriers(p_city_id integer) returns bigint[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_is_map_old constant boolean := (
        select e.is_step_free_known is null from core.road_edges as e
        where e.edge_id >= p_city_id * 1000000000::bigint
        order by e.edge_id
        limit 1
    );
begin
    -- Only the second query has an index.
    if v_is_map_old then
        return array(
            select e.edge_id from core.road_edges as e where e.city_id = p_city_id and core.is_step_barrier(e)
        );
    end if;
    return array(
        select e.edge_id from core.road_edges as e where e.city_id = p_city_id and e.step_barrier <> 'difficult'
    );
end
$$;

comment on function core.step_barriers(integer) is
'Returns the edges of a city that a step-free walk must not use.';
grant execute on function core.step_barriers(integer) to saferoute_api;

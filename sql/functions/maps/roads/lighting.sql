create or replace function core.lighting(p_edge core.road_edges, p_lamps_off text[])
returns table (is_lit boolean, isolation real, isolation_reason text)
language sql immutable parallel safe security invoker
as $$
select
    case when p_edge.lamp_hours = any(p_lamps_off) then false else p_edge.is_lit end as is_lit,
    case when p_edge.lamp_hours = any(p_lamps_off) then 1 else p_edge.isolation end as isolation,
    -- A park stays a park, which is worse than an unlit street.
    case
        when p_edge.lamp_hours = any(p_lamps_off) and p_edge.isolation < 0.5 then 'unlit'
        else p_edge.isolation_reason
    end as isolation_reason
$$;

comment on function core.lighting(core.road_edges, text[]) is
'Returns the columns of an edge that change while its lamps are off. p_lamps_off comes from core.lamps_off. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.lighting(core.road_edges, text[]) to saferoute_api, saferoute_tasks;

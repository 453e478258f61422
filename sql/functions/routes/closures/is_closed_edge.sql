create or replace function core.is_closed_edge(p_edge_id bigint, p_month integer, p_minutes int4multirange) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform from core.road_closures as c where c.edge_id = p_edge_id and c.month = p_month and c.closed && p_minutes;
    return found;
end
$$;

comment on function core.is_closed_edge(bigint, integer, int4multirange) is
'Returns whether a way is closed at any time during a walk (see core.walk_minutes).';
grant execute on function core.is_closed_edge(bigint, integer, int4multirange) to saferoute_api;

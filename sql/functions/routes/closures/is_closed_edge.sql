create or replace function core.is_closed_edge(p_edge_id bigint, p_when core.time_window) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform from core.road_closures as c where c.edge_id = p_edge_id and c.month = p_when.month and c.closed && p_when.minutes;
    return found;
end
$$;

comment on function core.is_closed_edge(bigint, core.time_window) is
'Returns whether a way is closed at any time of p_when.';
grant execute on function core.is_closed_edge(bigint, core.time_window) to saferoute_api;

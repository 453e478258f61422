create or replace function core.shared_closures(p_edge_id bigint, p_other_edge_id bigint, p_when core.time_window)
returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return array(
        select c.feature_id from core.layer_closures(p_edge_id, p_when) as c
        intersect
        select c.feature_id from core.layer_closures(p_other_edge_id, p_when) as c);
end
$$;

comment on function core.shared_closures(bigint, bigint, core.time_window) is
'Returns the core.layer_closures that close both ways.';
grant execute on function core.shared_closures(bigint, bigint, core.time_window) to saferoute_api;

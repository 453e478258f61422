create or replace function core.open_arcs(
    p_arcs text, p_hop core.hop, p_when core.time_window, p_free_m float8, p_ignored_features bigint[]
) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A walk may begin on a closed way, but not end on one. So the arcs to the destination (-13 to -15, see
    -- core.end_arcs) count as its way. offset 0 keeps the planner from reading all closures instead of looking them up.
    return format(
        $query$
        select * from (%1$s) as a
        where not exists (select from %2$s as c where c.edge_id = case when a.arc between -15 and -13 then %3$s else a.arc end offset 0)
            and not exists (select from %2$s as c where c.vertex_id = any(array[a.source, a.target]) offset 0)
        $query$,
        p_arcs,
        format(
            '(select * from core.closures_during(%L, %L, %L, %L) where (feature_id = any(%L::bigint[])) is not true)',
            p_when, p_hop.from_at, p_hop.to_at, p_free_m, p_ignored_features),
        p_hop.to_edge);
end
$$;

comment on function core.open_arcs(text, core.hop, core.time_window, float8, bigint[]) is
'Limit a query of core.path_arcs to the arcs that pass nothing in core.closures_during, except for these closures of layers.';
grant execute on function core.open_arcs(text, core.hop, core.time_window, float8, bigint[]) to saferoute_api;

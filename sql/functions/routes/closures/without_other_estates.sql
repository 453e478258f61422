create or replace function core.without_other_estates(p_arcs text, p_edge_ids bigint[]) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- Only an arc that costs as much as a threshold is looked up. offset 0 keeps that cost from being computed twice.
select format(
    $query$
    select * from (select * from (%s) as a offset 0) as a
    where a.cost < core.threshold_cost(true, 0)
        or (select l.is_threshold and l.estate <> all(%L::integer[]) from core.road_links as l where l.edge_id = a.arc) is not true
    $query$,
    p_arcs, array(select distinct l.estate from core.road_links as l where l.edge_id = any(p_edge_ids) and l.estate is not null))
$$;

comment on function core.without_other_estates(text, bigint[]) is
'Limit a query of core.path_arcs to the arcs that enter no estate but those of p_edge_ids. Other people''s ground would otherwise become the way round a closure or a street to avoid.';
grant execute on function core.without_other_estates(text, bigint[]) to saferoute_api;

create or replace function core.edges_in_bounds(p_condition text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select $query$
    select e.edge_id from core.road_edges as e
    where e.edge_id = any(array(select n.edge_id from core.road_links as n where n.bounds && '$bounds'::box))
        and ($query$ || p_condition || ') is true'
$$;

comment on function core.edges_in_bounds(text) is
'Builds the query for the edges `e` that meet a condition, within the placeholder $bounds of core.path_arcs. A list of '
'all such edges would make a short walk as slow as its city is large.';
grant execute on function core.edges_in_bounds(text) to saferoute_api;

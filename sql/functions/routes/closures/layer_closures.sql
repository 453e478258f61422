create or replace function core.layer_closures(p_edge_id bigint, p_when core.time_window)
returns table (feature_id bigint)
language sql stable parallel safe security invoker
as $$
select c.feature_id
from core.road_closures as c
where c.edge_id = p_edge_id and c.month = (p_when).month and c.closed && (p_when).minutes and c.feature_id is not null
-- This keeps the planner from reading all closures instead of looking them up.
offset 0 -- noqa: AM09
$$;

comment on function core.layer_closures(bigint, core.time_window) is
'Returns the closures of core.local_features that close a way at any time of p_when. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.layer_closures(bigint, core.time_window) to saferoute_api, saferoute_tasks;

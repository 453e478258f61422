create or replace function core.poor_accuracy(p_accuracy_m real) returns real
language sql immutable parallel safe security invoker
as $$
select case when core.position_quality(p_accuracy_m) in ('poor', 'useless') then p_accuracy_m end
$$;

comment on function core.poor_accuracy(real) is
'Returns the accuracy in metres if it is poor enough to be shown beside the position, and null if the position is good. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.poor_accuracy(real) to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;

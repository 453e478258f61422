create or replace function core.is_on_course(p_watch core.watches, p_at_m geometry, p_accuracy_m real) returns boolean
language sql immutable parallel safe security invoker
as $$
select core.position_quality(p_accuracy_m) = 'good'
    and not p_watch.is_riding
    and p_watch.off_route_points = 0
    and not core.may_be_arriving(p_watch, p_at_m, coalesce(p_accuracy_m, 0))
    and coalesce(public.st_distance(p_watch.route_m, p_at_m) <= p_watch.deviation_m / 2, true)
$$;

comment on function core.is_on_course(core.watches, geometry, real) is
'Returns true if a walker was on her way at the last check, and clearly still is at her newest position (in projected '
'metres). That position would undo any arrival or deviation that the ones between had begun, so they need no close '
'look. False is always safe. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_on_course(core.watches, geometry, real) to saferoute_api, saferoute_tasks;

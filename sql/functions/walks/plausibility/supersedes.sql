create or replace function core.supersedes(
    p_place geometry, p_at timestamptz, p_accuracy_m real, p_old_place geometry, p_old_at timestamptz, p_old_accuracy_m real
) returns boolean
language sql immutable parallel safe security invoker
as $$
select case
    when core.position_quality(p_accuracy_m) = 'invalid' then false
    when core.position_quality(p_accuracy_m) = 'good' or p_old_place is null then true
    when core.position_quality(p_old_accuracy_m) = 'good' and p_at - p_old_at < interval '1 minute' then false
    when core.position_quality(p_accuracy_m) = 'poor' or p_accuracy_m <= p_old_accuracy_m then true
    else core.metres_apart(p_old_place, p_place) > p_accuracy_m
end
$$;

comment on function core.supersedes(geometry, timestamptz, real, geometry, timestamptz, real) is
'Returns whether a newer plausible position should be shown instead of the old position, based on their ratings by core.position_quality. A "good" position is always shown. A "poor" position is shown unless the old position is good and less than a minute older. A "useless" position must meet the same condition. It must also either be at least as accurate as the old position, or lie farther from the old position than its own accuracy radius. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.supersedes(geometry, timestamptz, real, geometry, timestamptz, real)
to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;

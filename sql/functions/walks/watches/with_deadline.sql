create or replace function core.with_deadline(
    p_old core.watches, p_watch core.watches, p_expected_at timestamptz, p_is_named boolean, p_now timestamptz
) returns core.watches
language plpgsql stable parallel safe security invoker
as $$
declare
    v_has_new_way constant boolean := p_watch.route is distinct from p_old.route
        or p_old.is_riding and not p_watch.is_riding;
    v_is_replanned constant boolean := v_has_new_way
        or p_watch.starts_at <> p_old.starts_at
        or p_watch.stated_pace_mps is distinct from p_old.stated_pace_mps;
    -- The server would only choose its own deadline again, so a repeated null would postpone it.
    v_keeps_estimate constant boolean := p_old.is_deadline_estimated
        and p_expected_at is null and p_watch.check_in_every is null;
begin
    if p_is_named and not v_keeps_estimate then
        p_watch.expected_at := p_expected_at;
        p_watch.is_deadline_estimated := false;
    end if;
    if p_watch.expected_at is null and p_watch.check_in_every is null
        or p_watch.is_deadline_estimated and v_is_replanned
    then
        p_watch.expected_at := core.estimated_deadline(p_watch, v_has_new_way, p_now);
        p_watch.is_deadline_estimated := p_watch.expected_at is not null;
    end if;
    if num_nonnulls(p_watch.expected_at, p_watch.check_in_every, p_watch.silence_after, p_watch.still_after) = 0 then
        perform core.fail(
            'SR018',
            'This watch could notice nothing, because its walk has no destination or route. '
            'Give it expected_at or check_in_every.'
        );
    end if;
    return p_watch;
end
$$;

comment on function core.with_deadline(core.watches, core.watches, timestamptz, boolean, timestamptz) is
'Returns a watch with its deadline, after a call has changed it from p_old. p_expected_at counts only if p_is_named. '
'The server chooses the deadline of a watch that would have neither one nor check-ins, and chooses it again for a new '
'route, start or pace. Raises SR018 if the watch is left without any check.';
grant execute on function core.with_deadline(core.watches, core.watches, timestamptz, boolean, timestamptz)
to saferoute_api, saferoute_tasks;

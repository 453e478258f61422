create or replace function core.with_expected_at(p_watch core.watches, p_expected_at timestamptz, p_now timestamptz)
returns core.watches
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_before constant timestamptz := p_watch.expected_at;
begin
    p_watch := core.with_deadline(p_watch, p_watch, p_expected_at, true, p_now);
    if p_watch.expected_at is not distinct from v_before then
        return p_watch;
    end if;
    perform core.check_expected_at(p_watch.expected_at, p_watch.starts_at, p_now);
    -- A walker who answers "Are you home?" with a new arrival time is not home, so the watch continues.
    if p_watch.reason = 'at_destination' then
        p_watch.arriving_since := null;
        p_watch.stop_m := null;
        p_watch.checked_in_at := p_now;
    end if;
    return core.settle_watch(core.note_journey_event(p_watch, 'eta', null, 'extended', null, p_now), 'extended', p_now);
end
$$;

comment on function core.with_expected_at(core.watches, timestamptz, timestamptz) is
'Gives a locked watch a new arrival time, and tells its watchers. Returns the watch, which the caller must store.';
grant execute on function core.with_expected_at(core.watches, timestamptz, timestamptz) to saferoute_api;

create or replace function core.extend_watch(
    p_user_id uuid, p_journey_id uuid, p_expected_at timestamptz, p_now timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    if p_expected_at is not distinct from v_watch.expected_at then
        return core.watch_summary(v_watch);
    end if;
    perform core.check_expected_at(p_expected_at, v_watch.starts_at, p_now);
    update core.watches as w set
        expected_at = p_expected_at,
        -- A walker who answers "Are you home?" with a new arrival time is not home, so the watch continues.
        arriving_since = case when w.reason is distinct from 'at_destination' then w.arriving_since end,
        stop_m = case when w.reason is distinct from 'at_destination' then w.stop_m end,
        checked_in_at = case when w.reason = 'at_destination' then p_now else w.checked_in_at end
    where w.journey_id = p_journey_id
    returning w.* into v_watch;
    v_watch := core.note_journey_event(v_watch, 'eta', null, 'extended', null, p_now);
    return core.watch_summary(core.settle_watch(v_watch, 'extended', p_now));
end
$$;

comment on function core.extend_watch(uuid, uuid, timestamptz, timestamptz) is
'Changes the walker''s expected arrival time; null removes it. If the new time is in the future, the walker no longer counts as overdue.';
grant execute on function core.extend_watch(uuid, uuid, timestamptz, timestamptz) to saferoute_api;

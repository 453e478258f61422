create or replace function core.extend_watch(
    p_user_id uuid, p_journey_id uuid, p_expected_at timestamptz, p_now timestamptz
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_watch core.watches := core.own_watch(p_user_id, p_journey_id);
begin
    if p_expected_at = v_watch.expected_at and not v_watch.is_deadline_estimated then
        return core.watch_summary(v_watch);
    end if;
    return core.watch_summary(core.store_watch(core.with_expected_at(v_watch, p_expected_at, p_now)));
end
$$;

comment on function core.extend_watch(uuid, uuid, timestamptz, timestamptz) is
'Changes the walker''s expected arrival time, or removes it as far as core.with_deadline allows. If the new time is in the future, the walker no longer counts as overdue.';
grant execute on function core.extend_watch(uuid, uuid, timestamptz, timestamptz) to saferoute_api;

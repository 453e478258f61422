create or replace function core.next_repeat_at(p_alert core.alerts) returns timestamptz
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A repeat is skipped if it would closely follow a tier that was late.
    v_earliest constant timestamptz := clock_timestamp() + interval '30 seconds';
begin
    if p_alert.is_drill or exists (select from core.alert_steps(p_alert) as s where s.tier > p_alert.tier) then
        return null;
    end if;
    return (
        select coalesce(r.next_at, date_bin(s.repeats_every, v_earliest, r.last_at) + s.repeats_every)
        from core.site as s
        cross join lateral (
            select
                min(p_alert.due_at + t.after) filter (where p_alert.due_at + t.after > v_earliest) as next_at,
                p_alert.due_at + coalesce(max(t.after), '0') as last_at
            from unnest(s.repeats_after) as t (after)
        ) as r
    );
end
$$;

comment on function core.next_repeat_at(core.alerts) is
'Returns when an unanswered alert is next repeated, or null if it is a drill or has a tier left.';
grant execute on function core.next_repeat_at(core.alerts) to saferoute_api, saferoute_tasks;

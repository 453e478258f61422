create or replace function core.told_at_end(p_watch core.watches) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_watch.state <> 'ended' then
        return null;
    end if;
    if p_watch.alert_id is not null and exists (
        select from core.alert_of_watch(p_watch) as a, core.journey_events as e
        where a.ended_by_role = 'walker' and (core.alert_summary(a.alert_id) ->> 'told')::integer > 0
            and e.journey_id = p_watch.journey_id and e.from_state = 'alarm' and e.state = 'ended'
            -- While another alert is open, the end of this one is no all-clear.
            and not exists (
                select from core.shown_alerts as o
                where o.user_id = p_watch.user_id and not o.is_drill and o.raised_at < a.ended_at
                    and coalesce(o.ended_at > a.ended_at + interval '1 second', true)
            )
    ) then
        return 'all_clear';
    end if;
    -- Watches that end together send one message.
    return coalesce(
        p_watch.told, (select min(w.told) from core.watches as w where w.user_id = p_watch.user_id and w.ended_at = p_watch.ended_at), 'nothing'
    );
end
$$;

comment on function core.told_at_end(core.watches) is
'Returns what a walker''s contacts were told when her watch ended: nothing, arrived, last_seen_at_destination, ended_away, ended_without_code or all_clear. It is null until then. It reads only the walker''s side of alerts, so the duress code gives the same result as the cancel code.';
grant execute on function core.told_at_end(core.watches) to saferoute_api;

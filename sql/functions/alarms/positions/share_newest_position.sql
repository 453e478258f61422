create or replace function core.share_newest_position(p_user_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if (
        select count(*) < 2 from (
            select from core.alerts as a
            where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until)
            limit 2
        ) as o
    ) then
        return;
    end if;
    -- If SOS calls do not join (core.site.sos_joins_within), a walker can have any number of open alerts.
    perform from (
        with newest as (
            select a as alert from core.alerts as a
            where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until) and not a.is_drill
            order by a.raised_at desc
            limit 4
        ),
        best as (
            select p.*, (o.alert).ended_at is not null as is_of_closed
            -- Read a closed alert as if it were open, because core.alert_point would give only its call's position.
            from newest as o, core.alert_point(jsonb_populate_record(o.alert, '{"ended_at": null}'), false) as p
            where p.geom is not null and not core.is_only_start(o.alert, p)
            order by p.recorded_at desc, is_of_closed desc
            limit 1
        )
        select core.offer_alert_position(a.alert, n.recorded_at, n.geom, n.accuracy_m, n.battery_pct, '-infinity')
        from newest as a, best as n
        where (a.alert).ended_at is null
            and coalesce(
                n.recorded_at > (a.alert).position_at,
                -- An alert that is still open may be about another incident, so its old position would mislead.
                n.is_of_closed or n.recorded_at > (a.alert).raised_at - interval '10 minutes'
            )
    ) as offered;
end
$$;

comment on function core.share_newest_position(uuid) is
'Gives a walker''s four newest open alerts the newest position that any of them has, or one that a contact has just closed. The copy has no received_at, and core.shown_alert_positions leaves it out, because it may come from a hidden alert.';
grant execute on function core.share_newest_position(uuid) to saferoute_api, saferoute_tasks;

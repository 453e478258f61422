create or replace function live.may_watch(p_user_id uuid, p_journey_id uuid) returns boolean
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select exists (
    select from core.journeys as j
    where j.journey_id = p_journey_id
        and case
            when j.user_id = p_user_id then j.erasing_since is null
            else exists (
                select from core.alerts as a
                where a.journey_id = j.journey_id
                    and a.user_id = j.user_id
                    -- Contacts get no access during the alert's countdown, when the walker can still cancel it before
                    -- anyone is notified.
                    and a.state in ('active', 'acknowledged')
                    and core.has_consent(a.alert_id, null, p_user_id, null)
            )
        end
)
$$;

comment on function live.may_watch(uuid, uuid) is
'Returns whether a user may watch a walk. Users may watch their own walks. They may watch somebody else''s walk only if it has an open alert and they are an accepted emergency contact of its walker (core.has_consent).';
alter function live.may_watch(uuid, uuid) owner to saferoute_live;
grant execute on function live.may_watch(uuid, uuid) to authenticator;

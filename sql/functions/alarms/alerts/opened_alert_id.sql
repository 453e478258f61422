create or replace function core.opened_alert_id() returns uuid
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Return early if neither setting is set, which is almost always the case. An SOS call runs this function four
    -- times, and the lookups below would take 1.7 ms of that call's 7 ms.
    if coalesce(current_setting('request.alert_link', true), '') = ''
        and coalesce(current_setting('request.alert_id', true), '') = '' then
        return null;
    end if;
    return coalesce(
        (
            select l.alert_id from core.alert_links as l
            where l.digest = (select core.shown_alert_link()) and l.made_at > now() - interval '30 days'
        ),
        (
            select e.alert_id from core.inbox_entries as e
            where e.alert_id = nullif(current_setting('request.alert_id', true), '')::uuid
                and e.user_id = (select core.current_user_id())
            limit 1
        )
    );
end
$$;

comment on function core.opened_alert_id() is
'Returns the id of the one alert of another user that the caller may see in this transaction, or null if there is none. It is either the alert whose link the caller presented (core.alert_of_link), or an alert in the caller''s inbox that they asked for by id (core.visible_alert_id).';
grant execute on function core.opened_alert_id() to saferoute_api;

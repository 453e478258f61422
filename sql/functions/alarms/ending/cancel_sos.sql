create or replace function core.cancel_sos(
    p_user_id uuid, p_alert_id uuid, p_code text, p_news integer, p_said_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_walker(p_user_id);
    begin
        perform core.visible_alert_id(p_user_id, p_alert_id);
    exception when sqlstate 'SR090' then
        insert into core.early_cancellations (user_id, alert_id, cancelled_at)
        select p_user_id, p_alert_id, clock_timestamp()
        where p_alert_id is not null
        on conflict (user_id) do update set alert_id = excluded.alert_id, cancelled_at = excluded.cancelled_at;
        return core.refuse('SR090', format('alert %s', coalesce(p_alert_id::text, 'null')));
    end;
    return core.end_alert(p_user_id, p_alert_id, p_code, 'cancelled', p_news, p_said_at);
end
$$;

comment on function core.cancel_sos(uuid, uuid, text, integer, timestamptz) is
'Cancels a walker''s alert through core.end_alert. For an unknown id it returns the error SR090, and remembers the '
'id, because the SOS may still be on its way (core.is_cancelled_early).';
grant execute on function core.cancel_sos(uuid, uuid, text, integer, timestamptz) to saferoute_api;

create or replace function core.is_cancelled_early(p_user_id uuid, p_alert_id uuid, p_pressed_at timestamptz)
returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_walker(p_user_id);
    if not exists (
        select from core.early_cancellations as c
        where c.user_id = p_user_id and c.alert_id = p_alert_id and c.cancelled_at >= p_pressed_at
    ) then
        return false;
    end if;
    return not core.shows_open_alert(p_user_id, null) and core.try_code(p_user_id, null) = 'right';
end
$$;

comment on function core.is_cancelled_early(uuid, uuid, timestamptz) is
'Locks the walker, and returns whether the cancellation of this SOS has overtaken it. In doubt the SOS stands: if it '
'has no time, if it would join an open alert, or if she has a cancel code.';
grant execute on function core.is_cancelled_early(uuid, uuid, timestamptz) to saferoute_api;

create or replace function core.notify_walker_urgently(
    p_user_id uuid, p_template text, p_parameters jsonb, p_ways text
) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user record;
    v_language text;
    v_is_told boolean;
begin
    -- Users who sign in through another token issuer have no row in core.users, and can only be reached by push.
    select u.phone, u.email, u.language into v_user from core.users as u where u.user_id = p_user_id;
    p_parameters := jsonb_build_object('expires_at', clock_timestamp() + interval '1 day') || p_parameters;
    v_language := coalesce(lower(split_part(v_user.language, '-', 1)), 'en');
    -- If the push fails, core.fall_back_from_push tries the next channel.
    perform core.enqueue_message(
        p_user_id, e.channel, e.url, p_template, v_language, p_parameters || jsonb_build_object('falls_back', p_ways = 'first'),
        'warnings', e.endpoint_id
    )
    from core.notification_endpoints as e
    where e.user_id = p_user_id and p_ways in ('push', 'first', 'all')
        and e.channel in (select k.channel from core.channels as k where k.address_kind = 'device');
    v_is_told := found;
    if v_user.phone is not null and (p_ways in ('all', 'call') or p_ways in ('first', 'text') and not v_is_told) then
        v_is_told := core.enqueue_message(
            p_user_id, case p_ways when 'call' then 'voice' else 'sms' end, v_user.phone, p_template, v_language, p_parameters, 'warnings'
        ) = 'queued' or v_is_told;
    end if;
    if v_user.email is not null and (p_ways = 'all' or p_ways in ('first', 'text') and not v_is_told) then
        v_is_told := core.enqueue_message(p_user_id, 'email', v_user.email, p_template, v_language, p_parameters, 'warnings')
            = 'queued' or v_is_told;
    end if;
    return v_is_told;
end
$$;
comment on function core.notify_walker_urgently(uuid, text, jsonb, text) is
'Sends an urgent message to the walker, in their language. p_ways selects the channels: "push" uses only their browsers and apps, "first" uses the first available of push, SMS and e-mail, "text" does the same without push, "all" uses all three, and "call" makes a phone call. A push message also carries the `event` of p_parameters. Returns whether any message was queued.';
grant execute on function core.notify_walker_urgently(uuid, text, jsonb, text) to saferoute_tasks;

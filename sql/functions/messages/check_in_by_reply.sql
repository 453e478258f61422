create or replace function core.check_in_by_reply(
    p_number text, p_text text, p_at timestamptz, p_alert_asked_at timestamptz, p_has_open_alert boolean
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found record;
begin
    select l as link, lower(split_part(u.language, '-', 1)) as language, w.state in ('late', 'overdue') as is_waiting
    into v_found
    from core.users as u
    inner join core.check_in_links as l on u.user_id = l.user_id
    inner join core.watches as w on l.journey_id = w.journey_id
    where u.phone = any(core.sender_numbers(p_number)) and l.expires_at > clock_timestamp()
        and date_trunc('second', l.made_at) <= coalesce(p_at, 'infinity')
    order by w.state in ('late', 'overdue') desc, l.made_at desc
    limit 1;
    if not found or p_has_open_alert and not v_found.is_waiting or (v_found.link).made_at < p_alert_asked_at then
        return null;
    end if;
    return json_build_object(
        'result', case when core.reply_agrees(p_text, true) then core.answer_warning(v_found.link) else 'not_checked_in' end,
        'language', v_found.language, 'from_name', null, 'drill', false
    );
end
$$;
comment on function core.check_in_by_reply(text, text, timestamptz, timestamptz, boolean) is
'Treats an SMS from a walker''s own number as the answer to a warning that asked them to check in. Returns the same fields as core.note_reply, or null if the SMS is not about a warning. The sender may also be a contact in an open alert (p_has_open_alert). The SMS then counts as a check-in only if the warning is still unanswered and is newer than any unanswered message about that alert (sent at p_alert_asked_at).';
revoke all on function core.check_in_by_reply(text, text, timestamptz, timestamptz, boolean) from public;
grant execute on function core.check_in_by_reply(text, text, timestamptz, timestamptz, boolean) to saferoute_tasks;

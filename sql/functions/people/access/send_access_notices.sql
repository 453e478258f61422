create or replace function core.send_access_notices(p_user_id uuid, p_now timestamptz, p_limit integer default null)
returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_due constant uuid [] := case
        when p_user_id is null
            then array(select n.notice_id from core.access_notices as n where n.sent_at is null and n.due_at <= p_now order by n.due_at limit p_limit)
        else array(select n.notice_id from core.access_notices as n where n.user_id = p_user_id and n.sent_at is null and n.due_at <= p_now)
    end;
    v_notice core.access_notices;
    v_token text;
    v_purpose text;
    v_is_queued boolean;
begin
    if v_due = '{}' then
        return 0;
    end if;
    -- Take this lock before the rows, so that no holder of it has to wait for a row that is locked here.
    perform core.lock_messages();
    for v_notice in
        select n.* from core.access_notices as n where n.notice_id = any(v_due) and n.sent_at is null
        order by n.happened_at, n.address for update skip locked
    loop
        v_token := case when v_notice.main_address is not null then core.random_token() end;
        v_purpose := case
            when v_notice.event = 'address_lost' then 'takeovers'
            when v_token is not null or v_notice.event in ('code_reset_started', 'codes_removed') then 'recoveries'
            else 'notices'
        end;
        select bool_or('queued' = core.enqueue_message(
            v_notice.user_id, case when v_notice.address like '%@%' then 'email' else 'sms' end, v_notice.address, v_notice.event, l.language,
            jsonb_build_object('link', (select s.public_url from core.site as s) || '/safety' || coalesce('#' || v_token, ''))
                -- An intruder can raise a silent alert, so that must not delay a notice with which she keeps her account.
                || jsonb_build_object('can_wait', v_purpose = 'notices'),
            v_purpose
        )) into v_is_queued
        from (
            -- An intruder may have chosen a language that she cannot read, so use the earlier one too for a week.
            select distinct lower(split_part(x.language, '-', 1)) as language
            from core.users as u
            cross join unnest(array[u.language, case when u.language_changed_at > p_now - interval '7 days' then u.earlier_language end]) as x (language)
            where u.user_id = v_notice.user_id and x.language is not null
        ) as l;
        if v_is_queued then
            update core.access_notices as n set sent_at = p_now, digest = sha256(convert_to(v_token, 'UTF8'))
            where n.notice_id = v_notice.notice_id;
        else
            update core.access_notices as n set due_at = p_now + interval '15 minutes' where n.notice_id = v_notice.notice_id;
        end if;
    end loop;
    return cardinality(v_due);
end
$$;

comment on function core.send_access_notices(uuid, timestamptz, integer) is
'Queues the messages of the due notices of one account, or of up to p_limit notices if p_user_id is null. A notice that a sending limit rejects is tried again after 15 minutes. Returns the number of due notices.';

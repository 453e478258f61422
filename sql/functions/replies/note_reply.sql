create or replace function core.note_reply(
    p_provider text,
    p_from text,
    p_text text,
    p_to text default null,
    p_reply_id text default null,
    p_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_checksum constant smallint := hashtext(concat(p_from, p_text)) % 32768;
    v_taken core.taken_replies;
    v_alerts record;
    v_own record;
    v_news record;
    v_is_plain_yes boolean; -- The text is a contact's yes that names no walker.
    v_may_answer_alert boolean; -- The sender has been asked or told about somebody's alert.
    v_has_later_news boolean; -- News of another walker has reached the sender since her own warning.
    v_about text;
    v_is_keyword boolean;
    v_has_missed_alarm boolean;
    v_answer jsonb;
begin
    if p_reply_id is not null then
        insert into core.taken_replies as r (provider, reply_id, checksum)
        values (p_provider, p_reply_id, v_checksum)
        on conflict (provider, reply_id) do update set checksum = excluded.checksum, answer = null
        where r.checksum <> excluded.checksum;
        if not found then
            select r.* into v_taken from core.taken_replies as r where r.provider = p_provider and r.reply_id = p_reply_id;
            return case when p_at is null and v_taken.answer is not null then core.reply_answer(v_taken.answer, v_taken.delivery_ids) end;
        end if;
    end if;
    -- This call also locks the walkers.
    v_is_keyword := core.withdraw_by_reply(p_from, p_text, p_to);
    v_has_missed_alarm := core.resend_to_number(p_from);
    if v_is_keyword then
        return null;
    end if;
    select
        array_agg(r.delivery_id) as delivery_ids, array_agg(distinct r.user_id) as walkers, bool_or(r.is_open) as is_open,
        max(r.asked_at) as asked_at, bool_or(r.is_yes) as is_yes
    into v_alerts
    from core.replied_alerts(p_from, p_text, p_at) as r;
    v_own := core.reply_as_walker(p_from, p_text, p_at, v_alerts.delivery_ids is not null);
    select
        string_agg(distinct n.from_name, ', ') as names, bool_or(n.is_about_alert) as has_alert, max(n.sent_at) as sent_at,
        bool_or(n.user_id <> all(v_alerts.walkers)) as has_other_walker
    into v_news
    from core.recent_news(p_from, coalesce(p_at, clock_timestamp())) as n;
    if v_own.meaning = 'yes' or v_news.has_other_walker then
        v_is_plain_yes := core.reply_meaning(p_text, 'contact') = 'yes';
    end if;
    v_may_answer_alert := v_alerts.asked_at is not null or v_news.has_alert;
    v_has_later_news := v_news.sent_at > (v_own.link).made_at;
    -- A reply that has no name in it fits every walker, and may also fit the sender herself. The first match decides.
    v_about := case
        when v_own.meaning is null and v_own.is_cry and v_alerts.is_open and not v_alerts.is_yes then 'either'
        when v_own.meaning is null then 'others'
        when v_own.is_certain then 'herself'
        when v_own.meaning = 'yes' then case
            when not v_is_plain_yes then 'herself'
            when v_alerts.is_open and (v_own.link).made_at > coalesce(p_at, now()) - interval '30 minutes' then 'either'
            when not v_own.is_waiting and (v_alerts.is_open or v_has_later_news) then 'others'
            when v_own.is_waiting and (v_may_answer_alert or v_has_later_news) then 'either'
            else 'herself'
        end
        when v_alerts.is_open and v_alerts.is_yes then 'others'
        when v_own.meaning = 'help' and v_may_answer_alert then 'either'
        when v_own.meaning = 'help' then 'herself'
        when v_alerts.is_open and v_own.is_waiting then 'either'
        when v_alerts.is_open then 'others'
        else 'herself'
    end;

    if v_about = 'herself' then
        v_answer := core.answer_walker(v_own.link, p_text, v_own.meaning, p_at) || jsonb_build_object('language', v_own.language);
        v_alerts.delivery_ids := null;
        -- She must not go to bed believing that no walk is watched.
        if v_answer ->> 'result' in ('walk_ended', 'unknown') then
            v_answer := v_answer || coalesce((
                select jsonb_build_object('template', 'reply_not_ended', 'link', core.make_check_in_link(w, clock_timestamp() + interval '1 hour'))
                from core.watches as w where w.user_id = (v_own.link).user_id and w.state not in ('planned', 'ended') limit 1
            ), '{}');
        end if;
    elsif v_about = 'either' then
        v_answer := jsonb_strip_nulls(jsonb_build_object('result', 'which', 'template', 'reply_you_or_other', 'language', v_own.language, 'from_name', v_news.names, 'drill', false));
    elsif v_alerts.delivery_ids is null then
        v_answer := '{"result": "unknown"}';
    elsif not v_alerts.is_open then
        v_answer := '{"result": "ended"}';
    elsif cardinality(v_alerts.walkers) > 1 then
        v_answer := '{"result": "which"}';
    elsif not v_alerts.is_yes then
        v_answer := '{"result": "not_understood"}';
    elsif v_news.has_other_walker and v_is_plain_yes then
        v_answer := '{"result": "which"}';
    else
        select jsonb_build_object('result', min(core.acknowledge(d.alert_id, d.contact_id, 'sms', core.news_sent_to(d.alert_id, d.contact_id, p_at))))
        into v_answer
        from core.alert_deliveries as d
        where d.delivery_id = any(v_alerts.delivery_ids);
    end if;
    if v_answer ->> 'result' in ('which', 'not_understood') then
        perform core.append_alert_event(
            d.alert_id, case v_answer ->> 'result' when 'which' then 'asked_which' else 'not_understood' end, d.delivery_id,
            jsonb_build_object('contact_id', d.contact_id, 'provider', p_provider)
        )
        from core.alert_deliveries as d
        where d.delivery_id = any(v_alerts.delivery_ids);
    end if;
    -- The sender may have an open alert of her own, whose contacts these words could be meant for.
    perform core.pass_on_text((v_own.link).user_id, p_text, p_at)
    where v_about <> 'herself' and v_alerts.is_yes is not true and not v_own.is_yes;
    -- No answer is stored for a walker with a silent alert, so a repeated callback gets none either.
    -- Nor do we say that there is no alarm while one is on its way to the sender.
    if core.is_hiding((v_own.link).user_id) or v_has_missed_alarm and v_answer ->> 'result' in ('unknown', 'ended') then
        return null;
    end if;
    update core.taken_replies as r set answer = v_answer - case when v_answer ? 'link' then '{link,template}' else '{from_name}' end::text [], delivery_ids = v_alerts.delivery_ids
    where r.provider = p_provider and r.reply_id = p_reply_id;
    -- A phone that replies automatically would answer each of our answers, without end and at our cost.
    if v_answer ->> 'result' not in ('acknowledged', 'checked_in', 'sos_raised', 'sos_alone') and (
        select count(*) > 5 from core.taken_replies as r
        where r.taken_at > now() - interval '1 hour' and r.checksum = v_checksum
            and r.answer ->> 'result' = v_answer ->> 'result' and r.delivery_ids is not distinct from v_alerts.delivery_ids
    ) then
        return null;
    end if;
    return core.charge_answer(p_from, core.reply_answer(v_answer, v_alerts.delivery_ids));
end
$$;

comment on function core.note_reply(text, text, text, text, text, timestamptz) is
'Processes an SMS that the number p_from (E.164) sent to our number p_to, and returns our answer, or null if none should be sent. core.withdraw_by_reply handles words such as STOP, and core.answer_walker the answer to a warning. A contact''s yes acknowledges the alerts of one walker. A reply that could concern two people changes nothing, and we ask. A walker with a silent alert gets no answer. p_at is given only for an SMS that was found later by polling the provider, and is the time when it arrived. A known p_reply_id changes nothing: a repeated callback gets the same answer, and a poll gets none. A contact''s text is not stored, unless she has an open alert of her own.';
grant execute on function core.note_reply(text, text, text, text, text, timestamptz) to saferoute_tasks;

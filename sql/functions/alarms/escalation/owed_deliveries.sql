create or replace function core.owed_deliveries(p_alert core.alerts)
returns table (
    contact_id uuid, recipient_id uuid, from_name text, language text, channel text, address text, endpoint_id uuid,
    address_digest bytea, kind text, tier smallint, first_news integer, not_before timestamptz, reason text
)
language sql stable parallel safe security invoker
as $$
-- After a final failure the pauses are 1, 2, 4 minutes and so on, and at most 32 minutes for an SMS.
with channels as (
    select
        w.*, h.*, p.*,
        greatest(h.known_news, w.answered_news) as known,
        w.contact_id = any(p_alert.closed_by || p_alert.ended_by) is true as said_safe,
        w.answered_news > 0 or bool_or(h.may_have_arrived) over same_address as was_alerted,
        h.was_queued or p.first_tier <= greatest(p_alert.tier, p_alert.tier_offset + 1) as is_named,
        k.takes_news,
        -- Calls stand in for the texts of a number that no text reaches.
        not k.takes_news and p.first_tier is not null and w.contact_id is distinct from p_alert.ended_by
            and bool_and(h.is_failing or not k.takes_news) over same_address as stands_in
    from core.recipient_addresses(p_alert.alert_id) as w
    inner join core.channels as k on w.channel = k.channel
    cross join core.channel_history(p_alert, w.contact_id, w.address_digest) as h
    cross join core.channel_plan(p_alert, k.step, w.is_first) as p
    window same_address as (partition by w.contact_id, w.address)
),
decided as materialized (
    select
        c.*,
        case
            when p_alert.state = 'active' and c.due_tier > coalesce(c.tried_tier, 0) and not c.said_safe then 'tier'
            when (c.takes_news and c.is_named or c.stands_in) is not true then null
            when p_alert.ended_at is null and c.known < p_alert.news and not c.said_safe then 'news'
            when p_alert.state = 'active' and c.takes_news and c.due_tier > c.told_tier and not c.said_safe then 'retry'
            when not (c.was_queued or c.stands_in) or p_alert.is_drill and not c.was_alerted then null
            when c.notice_failures >= case c.channel when 'sms' then 7 else 3 end then null
            -- Only she can take a call for help back, so it is still told after a contact has closed the alert.
            when p_alert.ended_by_role = 'contact' and c.known < p_alert.call_news then 'notice'
            when not c.has_notice
                and core.is_notice_for(p_alert, c.contact_id, c.address, c.acknowledged_at, c.was_alerted) then 'notice'
            when not c.takes_news or p_alert.is_drill or c.news_failures >= 7 then null
            when p_alert.ended_at is null and not p_alert.is_duress and c.known_news = p_alert.news
                and c.last_left_at < core.located_at(p_alert.alert_id) then 'position'
            -- Nobody watches a page, and no tier is going to send its link.
            when core.alert_stage(p_alert) in ('acknowledged', 'duress_acknowledged', 'closed')
                then core.unheard_words(p_alert, c.contact_id, c.words_told_until)
        end as owed
    from channels as c
)
select
    d.contact_id, d.contact_user_id, d.from_name, d.language, d.channel, d.address, d.endpoint_id, d.address_digest,
    m.kind,
    case m.kind
        when core.alert_kind(p_alert) then coalesce(d.due_tier, d.first_tier, p_alert.tier) else 0
    end::smallint,
    d.known_news + 1,
    greatest(case when m.failures > 0 then
        -- Some carriers report a phone that is off as a final error, so an SMS never pauses for long.
        d.failed_at + interval '1 minute' * 2 ^ least(m.failures - 1, case d.channel when 'sms' then 5 else 10 end)
    end, case when w.tells_words then d.last_left_at + interval '1 minute' end),
    case
        when p_alert.is_drill then 'drill'
        when m.kind in ('acknowledged', 'reminder') then 'helper'
        when d.owed = 'notice' then 'end'
        when d.known_news < case when p_alert.is_duress then p_alert.news else p_alert.call_news end then 'call'
        when d.known_news = 0 then 'alarm'
        when d.known_news < p_alert.news or w.tells_words or d.owed = 'position' then 'news'
        when d.told_tier > p_alert.tier_offset then 'repeat'
        else 'restart'
    end
from decided as d
cross join lateral (select core.tells_words(d.owed)) as w (tells_words)
cross join lateral (
    select
        case
            when w.tells_words then d.owed
            when d.owed = 'notice' then p_alert.notice
            when d.owed = 'news' and d.known_news > 0 and not p_alert.is_duress then 'updated'
            when d.owed = 'position' then 'updated'
            else core.alert_kind(p_alert)
        end as kind,
        case d.owed when 'tier' then 0 when 'notice' then d.notice_failures else d.news_failures end as failures
) as m
where d.owed is not null and not (p_alert.is_drill and m.failures > 0)
$$;

comment on function core.owed_deliveries(core.alerts) is
'Decides what each address of each recipient is owed, by comparing the alert with what that address has had. It is '
'owed at most one message: a tier or repeat, else the bad news that it lacks, else the alert''s notice, else '
'her first position, else the words that it has not heard of. After a final failure the message is owed again '
'at not_before, with a pause that doubles. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.owed_deliveries(core.alerts) to saferoute_api, saferoute_tasks;

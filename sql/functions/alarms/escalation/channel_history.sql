create or replace function core.channel_history(p_alert core.alerts, p_contact_id uuid, p_address_digest bytea)
returns table (
    known_news integer, told_tier smallint, tried_tier smallint, has_notice boolean, was_queued boolean,
    may_have_arrived boolean, is_failing boolean, news_failures bigint, notice_failures bigint, failed_at timestamptz,
    words_told_until timestamptz, last_left_at timestamptz
)
language sql stable parallel safe security invoker
as $$
select
    -- A message relies on those before it, so what the channel has carried ends at the first gap.
    coalesce(lower('{[1,)}'::int4multirange - range_agg(f.told) filter (where f.has_left)) - 1, 0),
    max(d.tier) filter (where f.is_tier and f.has_left),
    max(d.tier) filter (where f.is_tier and (f.has_left or f.has_failed)),
    bool_or(f.is_notice and f.has_left) is true,
    count(*) > 0,
    bool_or(core.may_have_arrived(d)) is true,
    -- A call would stand in for a failing number, and could tell only the all-clear that these words doubt.
    (max(d.queued_at) filter (where f.has_failed and not core.tells_words(d.kind))
        > coalesce(max(d.queued_at) filter (where f.has_left), '-infinity')) is true,
    count(*) filter (where f.has_failed and d.news = p_alert.news and not f.is_notice),
    count(*) filter (where f.has_failed and f.is_notice),
    max(d.next_attempt_at) filter (where f.has_failed),
    -- These are the messages that quote new words (core.quoted_words). An all-clear leaves out those after the end.
    max(least(d.queued_at, case d.kind when 'resolved' then p_alert.ended_at end))
        filter (where f.has_left and d.kind not in ('acknowledged', 'reminder', 'call_cancelled')),
    max(coalesce(d.sent_at, d.queued_at)) filter (where f.has_left)
from core.alert_deliveries as d
cross join lateral (
    select
        d.state in ('sent', 'delivered', 'read', 'acknowledged') or d.claimed_until > now() as has_left,
        d.state = 'failed' as has_failed,
        d.kind = core.alert_kind(p_alert) as is_tier,
        -- An all-clear from before the alert was reopened has less news.
        (d.kind = p_alert.notice and (
            d.queued_at >= p_alert.notice_at or p_alert.ended_at is not null and d.news >= p_alert.news
        )) is true as is_notice,
        case
            when d.kind not in ('acknowledged', 'reminder', 'call_cancelled') and not core.tells_words(d.kind)
                and d.first_news <= d.news then int4range(d.first_news, d.news, '[]')
        end as told
) as f
where d.alert_id = p_alert.alert_id and d.contact_id = p_contact_id and d.address_digest = p_address_digest
$$;

comment on function core.channel_history(core.alerts, uuid, bytea) is
'Sums up the messages to one address of a recipient. A message that is waiting or lost has carried nothing. '
'known_news is the count of bad news that the address has had, and has_notice says whether it has had '
'core.alerts.notice. The failures are the final ones with the newest bad news, and with that notice. The function '
'sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.channel_history(core.alerts, uuid, bytea) to saferoute_api, saferoute_tasks;

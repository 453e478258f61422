create or replace function core.replied_alerts(
    p_from text, p_text text, p_at timestamptz
) returns table (delivery_id uuid, alert_id uuid, contact_id uuid, user_id uuid, is_open boolean, asked_at timestamptz, is_yes boolean)
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
with told as (
    select distinct on (a.alert_id) d.delivery_id, a.alert_id, d.contact_id, a.user_id, d.from_name, a.ended_at is null as is_open, a.is_drill,
        case
            when a.ended_at is null and not a.is_drill and (a.state = 'active' or d.kind = 'reminder' and d.state <> 'acknowledged')
                then coalesce(d.sent_at, d.queued_at)
        end as asked_at,
        d.queued_at
    from core.alert_deliveries as d
    inner join core.alerts as a using (alert_id)
    where d.address = any(core.sender_numbers(p_from))
        and d.channel in (select k.channel from core.channels as k where k.takes_replies) and d.kind in ('alert', 'duress', 'updated', 'reminder')
        and d.queued_at > now() - interval '30 days'
        and core.may_have_arrived(d)
        -- Ignore deliveries that became due after the reply was sent, because the reply cannot refer to them. Compare
        -- whole seconds, because providers report no fractions.
        and date_trunc('second', d.due_at) <= coalesce(p_at, 'infinity')
        and core.has_consent(d.alert_id, d.contact_id, null, d.address, true)
    order by a.alert_id, coalesce(d.sent_at, d.queued_at) desc
),
names as materialized (
    select n.from_name, core.reply_meaning(p_text, 'contact', n.from_name) = 'yes' as agrees
    from (select distinct t.from_name from told as t) as n
),
judged as (
    -- Once we have asked whom the contact will help, the name alone is an answer.
    select t.*, (n.agrees or core.reply_words(p_text) in (core.reply_words(t.from_name), core.reply_words(split_part(t.from_name, ' ', 1)))
        and exists (
            select from core.alert_events as e
            where e.alert_id = t.alert_id and e.event = 'asked_which' and e.content ->> 'contact_id' = t.contact_id::text
        )) is true as is_yes
    from told as t
    left join names as n using (from_name)
)
select j.delivery_id, j.alert_id, j.contact_id, j.user_id, j.is_open, j.asked_at, j.is_yes
from judged as j
order by j.is_yes desc, j.is_open desc, j.is_drill, case when not j.is_open then j.queued_at end desc
fetch first 1 row with ties
$$;

comment on function core.replied_alerts(text, text, timestamptz) is
'Returns the alerts that a contact''s SMS, sent at p_at, can be about, each with its newest message to that number. A reply that names a walker is about that walker. Otherwise open alerts come before ended ones, and real ones before drills. asked_at is set if a real alert is waiting for this contact''s answer.';
grant execute on function core.replied_alerts(text, text, timestamptz) to saferoute_tasks;

-- The escalation plan, which operators can change.
create table if not exists core.escalation_steps (
    cause text not null check (
        cause in (
            '*', 'drill', 'duress', 'sos', 'overdue', 'check_in', 'silence', 'deviation', 'geofence', 'poor_positions', 'stopped'
        )
    ),
    tier smallint not null check (tier >= 1),
    after interval not null check (after >= '0'),
    who text not null default 'everyone' check (who in ('everyone', 'first', 'others')),
    channels text[] not null check (
        channels <@ '{live,sms,voice,email,web_push,webhook}'::text[] and cardinality(channels) > 0
    ),
    primary key (cause, tier)
);
comment on table core.escalation_steps is 'The escalation plan: which contacts are alerted, when, and on which channels. Listing a channel again in a later tier repeats the message. core.site.repeats_after says what follows the last tier. You can edit the rows. Changes apply to new alerts and to the remaining tiers of open ones.';
comment on column core.escalation_steps.cause is 'The alert cause to which the step applies. Three values are special: drill applies to every drill, duress applies after a cancellation under duress, and * applies to causes that have no rows of their own.';
comment on column core.escalation_steps.tier is 'The order of the steps, starting with 1.';
comment on column core.escalation_steps.after is 'How long after the end of the SOS countdown the step is due. Later tiers have longer delays.';
comment on column core.escalation_steps.who is 'The recipients: everyone, first (the contacts with the highest priority) or others (all the rest).';
comment on column core.escalation_steps.channels is 'The channels to use, if a contact has them: live, sms, voice, email, web_push or webhook.';
grant select on core.escalation_steps to saferoute_api, saferoute_tasks;

-- These are defaults that a DBA may change. Reinstalling adds them only for causes that have no rows yet.
insert into core.escalation_steps (cause, tier, after, channels)
select
    s.cause,
    s.tier,
    s.after,
    s.channels
from (
    values
    ('*', 1, interval '0', '{live,web_push,webhook,sms,email}'::text[]),
    ('*', 2, interval '60 s', '{voice}'),
    ('*', 3, interval '3 min', '{sms,web_push,voice}'),
    ('*', 4, interval '10 min', '{sms,web_push,voice}'),
    ('duress', 1, interval '0', '{live,web_push,webhook,sms,email,voice}'),
    ('duress', 2, interval '2 min', '{sms,web_push,voice}'),
    ('duress', 3, interval '5 min', '{sms,web_push,voice}'),
    ('duress', 4, interval '15 min', '{sms,web_push,voice}'),
    ('drill', 1, interval '0', '{live,web_push,webhook,sms,email}')
) as s (cause, tier, after, channels)
where not exists (
    select from core.escalation_steps as e
    where e.cause = s.cause
);

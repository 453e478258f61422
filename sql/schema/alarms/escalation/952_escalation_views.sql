create or replace view ops.escalation_steps as
select
    s.cause,
    s.tier,
    s.after,
    s.who,
    s.channels
from core.escalation_steps as s;
comment on view ops.escalation_steps is 'The escalation plan: which contacts are alerted, when, and on which channels. Operators can change it.';
comment on column ops.escalation_steps.cause is 'The alert cause to which the step applies. Three values are special: drill applies to every drill, duress applies after a cancellation under duress, and * applies to causes that have no rows of their own.';
comment on column ops.escalation_steps.tier is 'The order of the steps, starting with 1. Listing a channel again in a later tier repeats the message. core.site.repeats_after says what follows the last tier.';
comment on column ops.escalation_steps.after is 'How long after the end of the SOS countdown the step is due. Later tiers have longer delays.';
comment on column ops.escalation_steps.who is 'The recipients: everyone, first (the contacts with the highest priority) or others (all the rest).';
comment on column ops.escalation_steps.channels is 'The channels to use, if a contact has them: live, sms, voice, email, web_push or webhook.';
grant select, insert, update, delete on ops.escalation_steps to operator;

create or replace trigger _100_first_is_kept
after insert or update or delete on core.escalation_steps
for each statement execute function core.tg_escalation_steps__first_is_kept();

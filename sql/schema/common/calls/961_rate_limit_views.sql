create or replace view ops.rate_limits as
select
    class,
    subject,
    api_key_id,
    amount,
    window_s,
    is_hard
from core.rate_limits;
comment on view ops.rate_limits is 'Rate limits. Operators can change them.';
comment on column ops.rate_limits.class is 'The class of endpoints to which the limit applies. The class sos cannot have a limit.';
comment on column ops.rate_limits.subject is 'What the calls are counted by: api_key, user, ip or address (the phone number or e-mail address in the call).';
comment on column ops.rate_limits.api_key_id is 'The key to which this limit applies; null for the default of all other keys.';
comment on column ops.rate_limits.amount is 'The number of calls allowed within window_s.';
comment on column ops.rate_limits.window_s is 'The length of the window in seconds.';
comment on column ops.rate_limits.is_hard is 'Whether the limit is exact, so that no window ever has more than amount calls.';
grant select, insert, update, delete on ops.rate_limits to operator;

create or replace trigger _100_notify
after insert or update or delete on core.rate_limits
for each statement execute function core.tg_catalogue__notify();

create or replace trigger _100_notify
after insert or update or delete on core.endpoints
for each statement execute function core.tg_catalogue__notify();

create or replace trigger _100_notify
after insert or update or delete on core.endpoint_classes
for each statement execute function core.tg_catalogue__notify();

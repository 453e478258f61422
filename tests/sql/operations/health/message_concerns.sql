-- A channel is broken if its last messages failed for three recipients. Fewer may be mistyped addresses.
select plan(6);

create function pg_temp.state_after(p_channel text, p_error text, variadic p_recipients text[]) returns text
language sql as $$
insert into core.outbound_messages (
    message_id, channel, address, prefix, template, language, cost, not_after, status, error, sent_at
)
select
    gen_random_uuid(), p_channel, r.name || '@example.org', 'example.org', 'verify', 'en', 0, now(),
    case when p_error is null then 'sent' else 'failed' end, p_error, case when p_error is null then now() end
from unnest(p_recipients) as r (name);
select c.state from core.message_concerns() as c where c.says like '% by ' || p_channel || ' failed %';
$$;

select is(pg_temp.state_after('email', null, 'ann'), null, 'a channel without failures is no concern');
select is(pg_temp.state_after('email', 'smtp: 550', 'ann', 'ann', 'bea'), 'yellow', 'two recipients are yellow');
select is(pg_temp.state_after('email', 'smtp: 550', 'cy'), 'red', 'the third recipient is red');
select is(pg_temp.state_after('email', null, 'di'), 'yellow', 'a sent message shows that the channel works');
select is(
    pg_temp.state_after('webhook', 'HTTP 500', 'ann', 'bea', 'cy'), 'yellow', 'people''s own servers are never red'
);
select is(
    pg_temp.state_after('sms', 'channel not configured', 'ann', 'bea', 'cy'), 'yellow',
    'a channel without a provider is not broken'
);

-- Maintenance of the consent ledger.
select plan(3);

insert into
    core.contact_consents (
        consent_id, user_id, contact_id, event, means, wording_version, language, address_digest, recorded_at
    )
select
    gen_random_uuid(),
    '00000000-0000-4000-8000-000000000001',
    l.contact_id::uuid,
    l.event,
    case l.event when 'given' then 'link' end,
    1,
    'en',
    sha256(l.address::bytea),
    now() - l.ago::interval
from (
    values
    ('00000000-0000-7000-8000-000000000001', 'one', 'given', '5 years'),
    ('00000000-0000-7000-8000-000000000001', 'one', 'removed', '37 months'),
    ('00000000-0000-7000-8000-000000000001', 'two', 'given', '36 months 1 day'),
    ('00000000-0000-7000-8000-000000000002', 'one', 'given', '5 years'),
    ('00000000-0000-7000-8000-000000000002', 'one', 'removed', '35 months'),
    ('00000000-0000-7000-8000-000000000003', 'one', 'given', '5 years')
) as l (contact_id, address, event, ago);

set local role saferoute_owner;
select is(ops.expire(100, 'consents'), 2, 'consents of contacts removed over three years ago are deleted');
select is(
    (select json_agg(concat_ws(' ', right(c.contact_id::text, 1), c.event) order by c.contact_id, c.event) from core.contact_consents as c)::jsonb,
    '["1 given", "2 given", "2 removed", "3 given"]',
    'consents of current contacts and of more recently removed contacts are kept'
);
select is(ops.expire(100, 'consents'), 0, 'a second cleanup deletes nothing');

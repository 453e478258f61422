-- Some changes, such as erasures and revoked keys, must not be undone by a point-in-time restore. They are exported
-- before the restore, and tests.carry_over applies them again afterwards.
select plan(11);

insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values
('00000000-0000-4000-8000-000000000001', '+37799000001', now(), '$argon2id$', 'en'),
('00000000-0000-4000-8000-000000000002', '+37799000002', now(), '$argon2id$', 'en');
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select
    ('00000000-0000-4000-9000-00000000000' || n)::uuid,
    '00000000-0000-4000-8000-000000000001',
    'Ben',
    'Zoe',
    'sms',
    '+3779900010' || n,
    'en',
    n,
    'accepted'
from generate_series(1, 3) as n;
insert into core.inboxes (user_id, last_sequence) values ('00000000-0000-4000-8000-000000000001', 40);
insert into core.incident_reports (report_id, user_id, kind, geom, occurred_at, note)
values (
    '00000000-0000-7000-b000-000000000001', '00000000-0000-4000-8000-000000000001', 'robbed', 'srid=4326;point(7.4 43.7)', now(), 'He had a knife.'
);
insert into core.api_keys (api_key_id, name, contact, digest, scopes)
values ('00000000-0000-4000-a000-000000000001', 'app', 'a@b.example', sha256('key'), '{routes}');
insert into core.partition_archives (
    archive_id, parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows
) overriding system value
values (
    7, 'core.journey_points', '2026-01-01', '2026-01-02', 'first.dump', 'digest', 1, 1, '{}'
);

-- Make the changes that follow the restore point: erase a user, withdraw one contact and remove another, advance
-- sequences, withdraw an incident report, revoke an API key and rewrite an archive.
create temporary table erasure as
select core.begin_erasure('00000000-0000-4000-8000-000000000002') as erasure_id;
delete from core.users
where user_id = '00000000-0000-4000-8000-000000000002';
create temporary table receipt as select core.finish_erasure(erasure_id, '0/1', '{}') as entry from erasure;
do $$
begin
    perform core.withdraw_by_reply(c.address, 'STOP', null) from core.contacts as c where c.priority = 1;
    perform core.remove_contact('00000000-0000-4000-8000-000000000001', '00000000-0000-4000-9000-000000000002');
    perform setval('core.maintenance_runs_run_id_seq', 900);
end
$$;
set local application_name = 'saferoute upkeep';
update core.inboxes set last_sequence = 50;
do $$
begin
    perform core.withdraw_incident_report(r.user_id, r.report_id) from core.incident_reports as r;
end
$$;
do $$ begin perform ops.revoke_api_key('00000000-0000-4000-a000-000000000001'); end $$;
insert into core.partition_archives (
    archive_id, parent, lower_bound, upper_bound, file_name, file_digest, file_bytes, row_count, leaf_rows, dropped_at
) overriding system value
values (
    8, 'core.journey_points', '2026-01-01', '2026-01-02', 'second.dump', 'digest', 1, 1, '{}', now()
);
update core.partition_archives set superseded_by = 8
where archive_id = 7;
set local role saferoute_owner;
create temporary table kept as select tests.saved_changes(now() - interval '1 minute') as kept;
reset role;

-- Simulate the restore.
reset application_name;
delete from core.decisions;
delete from core.erasures;
delete from core.contact_consents;
delete from core.partition_archives
where archive_id = 8;
update core.api_keys set revoked_at = null;
update core.inboxes set last_sequence = 40;
update core.incident_reports set state = 'accepted', geom = 'srid=4326;point(7.4 43.7)', note = 'He had a knife.';
update core.contacts set state = 'accepted';
insert into core.contacts (contact_id, user_id, name, from_name, channel, address, language, priority, state)
values (
    '00000000-0000-4000-9000-000000000002', '00000000-0000-4000-8000-000000000001', 'Ben', 'Zoe', 'sms', '+37799000102', 'en', 2,
    'accepted'
);
insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
values ('00000000-0000-4000-8000-000000000002', '+37799000002', now(), '$argon2id$', 'en');
do $$ begin perform setval('core.maintenance_runs_run_id_seq', 800); end $$;

set local role saferoute_owner;
create temporary table carried as select tests.carry_over(kept) as digests from kept;
reset role;

select is(
    (select digests from carried), array[core.user_digest('00000000-0000-4000-8000-000000000002')], 'carry_over returns the digest of the user who must be erased again'
);
select is_empty(
    $$select from core.users where user_id = '00000000-0000-4000-8000-000000000002'$$,
    'the erased user''s account is gone before the platform serves again'
);
select is(
    (select core.receipt_digest(core.erasure_receipt(erasure_id)) from erasure),
    (select entry ->> 'digest' from receipt),
    'the erasure''s receipt is restored with its original digest'
);
select results_eq(
    'select priority::integer, state from core.contacts order by priority',
    $$values (1, 'withdrawn'), (3, 'accepted')$$,
    'a contact who withdrew stays withdrawn, and a removed contact stays removed'
);
select is(
    (
        select count(*) from core.contact_consents
        where event in ('withdrawn', 'removed')
    ), 2::bigint, 'the consent ledger has the withdrawal and the removal'
);
select is((select last_sequence from core.inboxes), 50::bigint, 'inbox sequence numbers are not reused');
select is(nextval('core.maintenance_runs_run_id_seq'), 901::bigint, 'values of database sequences are not reused');
select isnt((select revoked_at from core.api_keys), null, 'a revoked key stays revoked');
select results_eq(
    'select state, note, geom from core.incident_reports', $$values ('withdrawn', null::text, null::geometry)$$,
    'a withdrawn incident report stays withdrawn'
);
select results_eq(
    'select archive_id, superseded_by from core.partition_archives order by archive_id',
    $$values (7::bigint, 8::bigint), (8, null)$$,
    'archives written after the restore point are registered again, so that later erasures cover them'
);
set local role saferoute_owner;
select is((select tests.carry_over(kept) from kept), array[core.user_digest('00000000-0000-4000-8000-000000000002')], 'a second call names the user again, until she is erased');

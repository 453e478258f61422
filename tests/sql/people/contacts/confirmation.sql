-- Contacts confirm again once a year, and stay in force while they are being asked.
select plan(10);
create function pg_temp.after(p_time interval) returns text[] language sql security definer as $$
select tasks.sweep_access(now() + p_time);
select tests.work();
$$;
select tests.sign_up_zoe();
select tests.name_contacts();
select pg_temp.after('1 day');
select is(pg_temp.after('364 days'), '{}', 'nobody is asked within a year');
select is(
    pg_temp.after('367 days'), array['23 contact_confirmation', '25 contact_confirmation', 'ben contact_confirmation'], 'then every contact is asked'
);
select is(pg_temp.after('368 days'), '{}', 'but only once');
select is(api.contact_invitation(tests.link('+442079460123')) ->> 'is_asked_again', 'true', 'the link shows the question');
select is(api.accept_contact(tests.link('+442079460123')) ->> 'is_asked_again', 'false', 'Mum confirms');
select api.withdraw_contact(tests.link('ben@mail.example'));
reset role;
select is(
    (
        select count(*) from core.contact_consents
        where contact_id = '00000000-0000-7000-8000-000000000011' and event = 'given'
    ),
    2::bigint, 'her new consent is recorded'
);
select tests.work();
-- The clock of this transaction stands still, so move Mum's next anniversary on by the year that has passed.
update core.contacts set ask_again_at = ask_again_at + interval '367 days'
where name = 'Mum';
select is(pg_temp.after('382 days'), array['25 contact_confirmation'], 'only Joe, who has not answered, is reminded');
select is(pg_temp.after('397 days'), array['00 contact_is_silent'], 'then the walker is told');
select is(pg_temp.after('700 days'), '{}', 'nobody is bothered for the rest of the year');
select tests.zoe();
select api.raise_sos();
select tests.pass('10 minutes');
select ok(array_to_string(tests.work(), ',') like '%25 %', 'Joe is still alerted');

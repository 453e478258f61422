-- One reply of a contact whom two walkers share answers the right alert, or none.
select plan(12);

create function pg_temp.states() returns text[] language sql security definer as $$
select array_agg(a.state order by a.alert_id) from core.alerts as a where a.ended_at is null
$$;
create function pg_temp.both_call(p_first integer, p_is_drill boolean default false) returns void language plpgsql as $$
begin
    perform tests.zoe();
    perform api.end_all_alerts();
    perform api.raise_sos(tests.id(p_first));
    perform tests.authenticate_as(tests.id(99));
    perform api.end_all_alerts();
    perform case when p_is_drill then api.raise_drill(tests.id(p_first + 1)) else api.raise_sos(tests.id(p_first + 1)) end;
    perform tests.work();
end
$$;

select tests.name_contacts();
select tests.authenticate_as(tests.id(99));
select api.add_contact(tests.id(98), 'Joe', 'sms', '+442079460125', 'Bea');
select api.accept_contact(tests.sent_token('+442079460125'));

select pg_temp.both_call(1);
select is(tests.reply('+442079460125', 'OK', 'SM1'), 'which', 'a plain OK with two open alerts gets a question');
select is(pg_temp.states(), '{active,active}', 'the plain OK stops neither alert');
select is(tests.reply('+442079460125', 'OK, on my way to Zoe', 'SM2'), 'acknowledged', 'a reply may name the walker');
select is(pg_temp.states(), '{acknowledged,active}', 'only the named walker''s alert is acknowledged');
select is(tests.reply('+442079460125', 'bea'), 'acknowledged', 'after the question, the name alone is an answer');
select is(pg_temp.states(), '{acknowledged,acknowledged}', 'the name acknowledges that walker''s alert');

select pg_temp.both_call(3, true);
select is(tests.reply('+442079460125', 'OK, on my way to Zoe', 'SM2'), 'acknowledged', 'a repeated callback gets the same answer');
select is(pg_temp.states(), '{active,active}', 'a repeated callback does not acknowledge a newer alert');
select is(tests.reply('+442079460125', 'Ok thanks'), 'which', 'a plain OK may answer the other walker''s all-clear');
reset role;
update core.alert_deliveries set sent_at = sent_at - interval '31 minutes';
select tests.reply('+442079460125', 'OK');
select is(pg_temp.states(), '{acknowledged,active}', 'a real alert comes before a newer drill');

select pg_temp.both_call(5);
select tests.zoe();
select api.end_all_alerts();
select is(tests.reply('+442079460125', 'OK Zoë'), 'ended', 'a reply that names a walker whose alert is over says so');
select is(pg_temp.states(), '{active}', 'that reply does not stop the other walker''s alert');

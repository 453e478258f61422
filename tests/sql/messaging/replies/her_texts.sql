-- A walker's SMS during her alert is passed on to her contacts, even if it has no cry for help.
select plan(7);
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.raise_sos(tests.id(1));
select tests.work();
select tests.reply('+442079460125', 'OK');
select tests.work();
select tests.pass('2 minutes');

select tests.reply('+442079460100', 'he is back');
select is(api.resolve_by_link(tests.link('ben@mail.example')) ->> 'state', 'acknowledged', 'a contact who has not had her text cannot close the alert');
select is(tests.work(), '{23 wrote,25 wrote,ben wrote}', 'every contact is asked to read it');
select is(tests.last_message('ben@mail.example') #>> '{parameters,note}', 'he is back', 'an e-mail quotes it');
select tests.reply('+442079460100', 'he is back');
select tests.pass('2 minutes');
select is(tests.work(), '{}', 'a phone that repeats its automatic reply wakes nobody');

select tests.zoe();
select api.remove_contact('00000000-0000-7000-8000-000000000013');
select is(tests.work(), '{23 helper_left,ben helper_left}', 'if she removes the only helper, the others are asked again');

select api.set_alert_settings(0, '1111', '9999');
select api.cancel_sos(tests.id(1), '9999');
select tests.work();
select tests.reply('+442079460123', 'OK');
select tests.work();
select tests.pass('2 minutes');
select is(tests.reply('+442079460100', 'in his car'), 'unknown', 'the answer to her text does not reveal a hidden alert');
select is(tests.work(), '{23 duress,23 duress call,ben duress}', 'its contacts are warned again');

-- An SMS asks for no reply if none can arrive, and the texts of consent say what carriers require.
select plan(12);

create function pg_temp.body(p_template text, p_number text) returns text language sql as $$
select core.message_text(p_template, 'sms', 'en', p_number, null) ->> 'body'
$$;
-- The templates reply_... answer a reply, which has evidently arrived.
create temporary view one_way as
select
    t.template,
    t.language,
    t.body as two_way,
    core.message_text(t.template, 'sms', t.language, '+919876543210', null) ->> 'body' as body
from core.message_templates as t
where t.channel = 'sms' and t.template !~ '^(drill_)?reply_';

select is_empty(
    $$select template, language from one_way where replace(body, 'Are you OK?', '') ~ '\m(OK|STOP)\M'$$,
    'no SMS to India asks for OK or STOP, in any language'
);
select is_empty(
    $$select template, language from one_way where body <> two_way and body !~ '\{link\}'$$,
    'an SMS that has lost its request for a reply has a link'
);
select is_empty(
    $$select template, language from one_way where core.sms_parts(repeat(body, 9)) > 1.1 * core.sms_parts(repeat(two_way, 9))$$,
    'it is hardly longer, and stays in the GSM alphabet'
);
select matches(pg_temp.body('alert_sos', '+442079460123'), 'Reply OK', 'an SMS to another country asks for a reply');
select is(
    core.message_text('alert_sos', 'sms', 'en', '+442079460123', null) ->> 'one_way_body', pg_temp.body('alert_sos', '+919876543210'),
    'the worker also gets the text for a provider without replies'
);

insert into core.sms_countries values ('44', false), ('4420', true);
select doesnt_match(pg_temp.body('pre_warning', '+447700900123'), 'Reply', 'an operator can mark a country as one-way');
select matches(pg_temp.body('pre_warning', '+442079460123'), 'Reply OK', 'the longest prefix decides');
update core.message_templates set body = replace(body, 'Safe Route', 'Night Walks');
select matches(pg_temp.body('alert_sos', '+919876543210'), '^Night Walks.*open the link', 'an operator''s edit reaches the one-way text');

select core.enqueue_message(null, 'sms', '+919876543210', 'pre_warning', 'en', '{}');
select matches(
    tasks.claim_message(m.message_id) #>> '{text,body}', 'Check in here: \{link\}', 'a warning to a walker in India offers only the link'
) from core.outbound_messages as m;

select is_empty(
    $$select language from one_way where template = 'contact_invitation' and two_way !~ 'SMS.*STOP'$$,
    'every invitation by SMS names SMS and STOP'
);
select is_empty(
    $$select language from core.message_templates where template = 'contact_invitation' and channel = 'email' and body ~ 'STOP'$$,
    'an invitation by e-mail does not'
);
select set_eq(
    $$select language from core.consent_wordings where version = 2 and statement ~ 'SMS.*STOP'$$,
    $$select language from core.consent_wordings where version = 1$$,
    'the second statement of consent names SMS and STOP in every language'
);

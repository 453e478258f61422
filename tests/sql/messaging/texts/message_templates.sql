-- Every template exists in every language and channel, with the same placeholders.
select plan(9);

create temporary view languages as
select distinct w.language from core.consent_wordings as w;
-- The languages whose words this test knows.
create temporary view known as
select t.* from core.message_templates as t
where t.language in ('en', 'es', 'fr', 'de', 'pt', 'hi');
create temporary view named as
select
    t.template,
    t.channel,
    t.language,
    array(
        select distinct m[1] from regexp_matches(coalesce(t.subject, '') || t.body, '\{([^}]*)\}', 'g') as m
        order by 1
    ) as names
from core.message_templates as t;

select is_empty(
    $$select t.template, t.channel, l.language from (select distinct template, channel from core.message_templates) as t, languages as l
      except select template, channel, language from core.message_templates$$,
    'every template exists in every language that has a consent text'
);
select is_empty(
    $$select n.template, n.channel, n.language, n.names from named as n
      join named as e on e.template = n.template and e.channel = n.channel and e.language = 'en'
      where n.names <> e.names$$,
    'a template has the same placeholders in every language'
);
select is_empty(
    $$select c.cause, p.prefix from (
          select unnest(array['sos', 'overdue', 'check_in', 'silence', 'deviation', 'geofence']) as cause
      ) as c, (values (''), ('drill_')) as p (prefix), unnest(array['sms', 'voice', 'email', 'web_push']) as channel
      where not exists (
          select from core.message_templates as t where t.template = p.prefix || 'alert_' || c.cause and t.channel = channel
      )$$,
    'every alert cause has a template and a drill template for each channel'
);
select is_empty(
    $$select template, language from known
      where template like 'drill%' and body !~ '^(DRILL|SIMULACRO|EXERCICE|ÜBUNG|SIMULADO|अभ्यास)'$$,
    'every drill template begins with the word for "drill"'
);
select is_empty(
    $$select template, language from known
      where template ~ '(alert|duress|escalated|cancelled|resolved|acknowledged|pre_warning|reply)'
        and body !~* '(not an emergency service|no es un servicio de emergencias|pas un service d''urgence|kein notdienst|não é um serviço de emergência|आपातकालीन सेवा नहीं)'$$,
    'alert texts say that this is not an emergency service'
);
select is_empty(
    $$select template, language from known
      where template ~ '(alert|duress|escalated|cancelled|resolved|acknowledged|pre_warning|reply)'
        and body !~* '(local emergency number|teléfono local de emergencias|numéro d''urgence local|örtliche notrufnummer|número local de emergência|स्थानीय आपातकालीन नंबर)'$$,
    'alert texts mention the local emergency number'
);

select throws_ok(
    $$set local role worker; select * from core.message_templates$$, '42501', null, 'a worker cannot read the template table directly'
);
set local role worker;
select is(
    tasks.message_template('verify', 'sms', 'tlh') ->> 'body', tasks.message_template('verify', 'sms', 'en') ->> 'body',
    'an unknown language falls back to English'
);
select ok(
    tasks.message_template('alert_sos', 'webhook', 'fr')::text = tasks.message_template('alert_sos', 'web_push', 'fr')::text
    and tasks.message_template('nothing', 'sms', 'en') is null,
    'webhooks use the web push template, and an unknown template name returns null'
);
reset role;

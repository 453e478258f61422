-- The message that confirms to a walker that their SOS from a tracker app has arrived. It is needed because tracker
-- apps do not show the server's response.
with sentences (template, language, sentence) as (
    values
    ('sos_received', 'en', 'Your SOS has arrived. We are alerting your contacts.'),
    ('sos_received', 'es', 'Hemos recibido tu SOS. Estamos avisando a tus contactos.'),
    ('sos_received', 'fr', 'Votre SOS est bien arrivé. Nous alertons vos contacts.'),
    ('sos_received', 'de', 'Der SOS-Ruf ist angekommen. Wir alarmieren die Notfallkontakte.'),
    ('sos_received', 'pt', 'Recebemos o seu SOS. Vamos avisar os seus contatos.'),
    ('sos_received', 'hi', 'आपका SOS मिल गया है। हम आपके संपर्कों को सूचित कर रहे हैं।'),
    ('sos_without_contacts', 'en', 'Your SOS has arrived, but you have no contact whom we can alert.'),
    ('sos_without_contacts', 'es', 'Hemos recibido tu SOS, pero no tienes contactos a quienes avisar.'),
    ('sos_without_contacts', 'fr', 'Votre SOS est arrivé, mais vous n''avez aucun contact à alerter.'),
    ('sos_without_contacts', 'de', 'Der SOS-Ruf ist angekommen, aber es gibt keinen Kontakt, den wir alarmieren können.'),
    ('sos_without_contacts', 'pt', 'Recebemos o seu SOS, mas não há nenhum contato para avisar.'),
    ('sos_without_contacts', 'hi', 'आपका SOS मिल गया है, लेकिन सूचित करने के लिए आपका कोई संपर्क नहीं है।')
),

notices (language, notice) as (
    values
    ('en', 'Not an emergency service: in danger, call the local emergency number.'),
    ('es', 'No es un servicio de emergencias: en peligro, llama al teléfono local de emergencias.'),
    ('fr', 'Ceci n''est pas un service d''urgence : en danger, appelez le numéro d''urgence local.'),
    ('de', 'Kein Notdienst: Bei Gefahr die örtliche Notrufnummer anrufen.'),
    ('pt', 'Não é um serviço de emergência: em perigo, ligue para o número local de emergência.'),
    ('hi', 'यह आपातकालीन सेवा नहीं है: ख़तरे में स्थानीय आपातकालीन नंबर पर कॉल करें।')
)

insert into core.message_templates (template, channel, language, subject, body)
select
    s.template,
    c.channel,
    s.language,
    case c.channel when 'email' then 'Safe Route: ' || s.sentence when 'web_push' then 'Safe Route' end,
    case c.channel when 'sms' then 'Safe Route: ' else '' end || s.sentence || ' ' || n.notice
from sentences as s
inner join notices as n on s.language = n.language
cross join (values ('sms'), ('email'), ('web_push')) as c (channel)
on conflict do nothing;

-- migration: data
-- Give open alerts and running watches the values that they would have had. All news after the first counts as one.
update core.alerts set
    news = 1 + (is_duress or last_called_at is not null)::integer,
    call_news = case when cause = 'sos' then 1 + (last_called_at is not null)::integer else 0 end,
    concern = nullif(cause, 'sos')
where ended_at is null and news = 1;

update core.alert_deliveries as d set news = 2
from core.alerts as a
where
    d.alert_id = a.alert_id and a.ended_at is null and a.news = 2
    and case when a.is_duress then d.kind = 'duress' else d.due_at >= a.last_called_at end;

update core.watches as w set
    was_late = exists (
        select from core.journey_events as e
        where e.journey_id = w.journey_id and e.event = 'state' and e.state = 'late' and e.reason <> 'at_destination'
    ),
    excused_until = case when w.reason = 'alert_closed' then w.state_since end
where w.ended_at is null;

-- Reword two texts, unless an operator has changed them.
update core.message_templates as t set body = replace(t.body, s.was, s.becomes)
from (
    values
    ('en', 'This is Safe Route. Are you OK? If you are, press 1. Otherwise we will tell your contacts.', 'This is Safe Route. Are you OK? If you are, press 1. If you are home, press 2. Otherwise we will tell your contacts.'),
    ('en', 'More than one alarm is open: {from_name}. Whom will you help? Reply OK and the name, or use the link of that alarm.', 'Whom do you mean? Nobody was alerted by your reply. Open alarm: {from_name}. To help, reply OK and the name, or use the link.'),
    ('de', 'Hier ist Safe Route. Alles in Ordnung? Dann drücken Sie die 1. Sonst rufen wir Ihre Kontakte.', 'Hier ist Safe Route. Alles in Ordnung? Dann drücken Sie die 1. Sind Sie zu Hause, die 2. Sonst rufen wir Ihre Kontakte.'),
    ('de', 'Mehrere Alarme sind offen: {from_name}. Wem helfen Sie? Antworten Sie OK und den Namen, oder öffnen Sie den Link dieses Alarms.', 'Wen meinen Sie? Niemand wurde benachrichtigt. Offener Alarm: {from_name}. Zum Helfen antworten Sie OK und den Namen, oder öffnen Sie den Link.'),
    ('es', 'Te llama Safe Route. ¿Todo bien? Si va todo bien, pulsa 1. Si no, avisaremos a tus contactos.', 'Te llama Safe Route. ¿Todo bien? Si va todo bien, pulsa 1. Si has llegado a casa, pulsa 2. Si no, avisaremos a tus contactos.'),
    ('es', 'Hay varias alarmas: {from_name}. ¿A quién ayudas? Responde OK y el nombre, o usa el enlace de esa alarma.', '¿De quién hablas? No hemos avisado a nadie. Alarma abierta: {from_name}. Para ayudar, responde OK y el nombre, o usa el enlace.'),
    ('fr', 'Ici Safe Route. Tout va bien ? Si oui, appuyez sur 1. Sinon, nous préviendrons vos contacts.', 'Ici Safe Route. Tout va bien ? Si oui, appuyez sur 1. Une fois chez vous, appuyez sur 2. Sinon, nous préviendrons vos contacts.'),
    ('fr', 'Plusieurs alertes sont en cours : {from_name}. Qui aidez-vous ? Répondez OK et le nom, ou ouvrez le lien de cette alerte.', 'De qui parlez-vous ? Personne n''a été prévenu. Alerte en cours : {from_name}. Pour aider, répondez OK et le nom, ou ouvrez le lien.'),
    ('hi', 'यह Safe Route की कॉल है। क्या आप ठीक हैं? ठीक हैं तो 1 दबाएँ। नहीं तो हम आपके संपर्कों को बताएँगे।', 'यह Safe Route की कॉल है। क्या आप ठीक हैं? ठीक हैं तो 1 दबाएँ। घर पर हैं तो 2 दबाएँ। नहीं तो हम आपके संपर्कों को बताएँगे।'),
    ('hi', 'एक से ज़्यादा अलार्म चालू हैं: {from_name}। आप किसकी मदद करेंगे? OK और नाम लिखें, या उस अलार्म का लिंक खोलें।', 'किसकी बात है? किसी को सूचना नहीं गई। चालू अलार्म: {from_name}। मदद के लिए OK और नाम लिखें, या लिंक खोलें।'),
    ('pt', 'Aqui é o Safe Route. Tudo bem? Se sim, pressione 1. Senão, avisaremos seus contatos.', 'Aqui é o Safe Route. Tudo bem? Se sim, pressione 1. Se já está em casa, pressione 2. Senão, avisaremos seus contatos.'),
    ('pt', 'Há mais de um alarme: {from_name}. Quem você vai ajudar? Responda OK e o nome, ou use o link desse alarme.', 'De quem você fala? Ninguém foi avisado. Alarme aberto: {from_name}. Para ajudar, responda OK e o nome, ou use o link.')
) as s (language, was, becomes)
where t.language = s.language and strpos(t.body, s.was) > 0;

alter table core.reply_phrases validate constraint reply_phrases_meaning_check;
alter table core.trackers validate constraint trackers_last_result_check;

-- migration: data
-- An invitation by SMS names SMS, calls, rates and STOP. The rest of a text that an operator has changed stays.
update core.message_templates as t set body = replace(t.body, s.was, s.becomes)
from (
    values
    ('en', 'If you do nothing, you will get no messages.', 'We send alerts by SMS and call only if you accept. Rates may apply. Reply STOP to opt out.'),
    ('es', 'Si no haces nada, no te escribiremos.', 'Solo si aceptas te avisaremos por SMS y llamada. Pueden aplicarse tarifas. Baja: responde STOP.'),
    ('fr', 'Sans réponse, vous ne recevrez aucun message.', 'Alertes par SMS et appel seulement si vous acceptez. Frais possibles. Pour refuser, répondez STOP.'),
    ('de', 'Wenn Sie nichts tun, erhalten Sie keine Nachrichten.', 'Nur dann alarmieren wir Sie per SMS und Anruf. Es können Gebühren anfallen. Abmelden: Antworten Sie STOP.'),
    ('pt', 'Sem resposta, não receberá nada.', 'Se aceitar: SMS e ligações. Pode haver tarifas. Para sair, envie STOP.'),
    ('hi', 'कुछ न करने पर आपको कोई संदेश नहीं मिलेगा।', 'सहमति पर ही SMS और कॉल से अलर्ट मिलेंगे। शुल्क लग सकता है। रोकने के लिए STOP लिखें।')
) as s (language, was, becomes)
where t.template = 'contact_invitation' and t.channel = 'sms' and t.language = s.language;

-- Notices to a walker that need no reply by SMS. An SOS from a tracker app is confirmed because such apps do not show the
-- server's response.
with sentences (template, language, sentence) as (
    values
    ('contact_withdrew', 'en', '{contact_name} is no longer your emergency contact, and will not be alerted. Check your contacts.'),
    ('contact_withdrew', 'es', '{contact_name} ya no es tu contacto de emergencia y no le avisaremos. Revisa tus contactos.'),
    ('contact_withdrew', 'fr', '{contact_name} n''est plus votre contact d''urgence et ne recevra plus d''alerte. Vérifiez vos contacts.'),
    ('contact_withdrew', 'de', '{contact_name} ist nicht mehr Ihr Notfallkontakt und wird nicht alarmiert. Prüfen Sie Ihre Kontakte.'),
    ('contact_withdrew', 'pt', '{contact_name} não é mais seu contato de emergência e não receberá alarmes. Revise seus contatos.'),
    ('contact_withdrew', 'hi', '{contact_name} अब आपके आपातकालीन संपर्क नहीं हैं और उन्हें सूचना नहीं मिलेगी। अपने संपर्क जाँचें।'),
    ('contact_blocked', 'en', '{contact_name} has blocked our text messages, and cannot get an alarm by SMS. Check your contacts.'),
    ('contact_blocked', 'es', '{contact_name} ha bloqueado nuestros SMS y no puede recibir alarmas por SMS. Revisa tus contactos.'),
    ('contact_blocked', 'fr', '{contact_name} a bloqué nos SMS et ne peut plus recevoir d''alerte par SMS. Vérifiez vos contacts.'),
    ('contact_blocked', 'de', '{contact_name} hat unsere SMS gesperrt und erhält keinen Alarm mehr per SMS. Prüfen Sie Ihre Kontakte.'),
    ('contact_blocked', 'pt', '{contact_name} bloqueou nossos SMS e não pode receber alarmes por SMS. Revise seus contatos.'),
    ('contact_blocked', 'hi', '{contact_name} ने हमारे SMS रोक दिए हैं, इसलिए उन्हें SMS से अलार्म नहीं मिलेगा। अपने संपर्क जाँचें।'),
    ('own_alarm_raised', 'en', 'We had no answer, so we are alerting your contacts. If you are safe, end the alarm: {link}'),
    ('own_alarm_raised', 'es', 'Sin respuesta tuya, estamos avisando a tus contactos. Si todo va bien, termina la alarma: {link}'),
    ('own_alarm_raised', 'fr', 'Sans réponse de votre part, nous alertons vos contacts. Si tout va bien, mettez fin à l''alerte : {link}'),
    ('own_alarm_raised', 'de', 'Wir haben keine Antwort und alarmieren Ihre Kontakte. Wenn Sie in Sicherheit sind, beenden Sie den Alarm: {link}'),
    ('own_alarm_raised', 'pt', 'Sem resposta sua, estamos avisando seus contatos. Se estiver tudo bem, encerre o alarme: {link}'),
    ('own_alarm_raised', 'hi', 'जवाब न मिलने पर हम आपके संपर्कों को सूचित कर रहे हैं। आप सुरक्षित हों, तो अलार्म बंद करें: {link}'),
    ('arrival_due', 'en', 'Are you home? Tell us by {time}, or we will alert your contacts: {link}'),
    ('arrival_due', 'es', '¿Has llegado? Responde con este enlace antes de las {time} o avisaremos a tus contactos: {link}'),
    ('arrival_due', 'fr', 'Vous voilà à destination ? Dites-le-nous avant {time}, sinon nous alertons vos contacts : {link}'),
    ('arrival_due', 'de', 'Sind Sie angekommen? Sagen Sie es uns bis {time}, sonst alarmieren wir Ihre Kontakte: {link}'),
    ('arrival_due', 'pt', 'Você chegou? Avise até {time}, ou vamos alertar seus contatos: {link}'),
    ('arrival_due', 'hi', 'क्या आप पहुँच गए? {time} तक बताएँ, वरना हम आपके संपर्कों को सूचित करेंगे: {link}'),
    ('own_alarm_lapsed', 'en', 'Your alarm has expired because nobody closed it. If you need help, press SOS again.'),
    ('own_alarm_lapsed', 'es', 'Tu alarma ha caducado porque nadie la ha cerrado. Si necesitas ayuda, pulsa SOS otra vez.'),
    ('own_alarm_lapsed', 'fr', 'Votre alerte a expiré, car personne ne l''a close. Si vous avez besoin d''aide, appuyez de nouveau sur SOS.'),
    ('own_alarm_lapsed', 'de', 'Ihr Alarm ist abgelaufen, weil ihn niemand beendet hat. Wenn Sie Hilfe brauchen, drücken Sie erneut SOS.'),
    ('own_alarm_lapsed', 'pt', 'Seu alarme expirou porque ninguém o encerrou. Se precisar de ajuda, aperte SOS de novo.'),
    ('own_alarm_lapsed', 'hi', 'किसी ने आपका अलार्म बंद नहीं किया, इसलिए उसकी अवधि ख़त्म हो गई। मदद चाहिए तो फिर SOS दबाएँ।'),
    ('own_alarm_resolved', 'en', 'Somebody has closed your alarm. If you need help, press SOS again.'),
    ('own_alarm_resolved', 'es', 'Alguien ha cerrado tu alarma. Si necesitas ayuda, vuelve a pulsar SOS.'),
    ('own_alarm_resolved', 'fr', 'Quelqu''un a clos votre alerte. Si vous avez besoin d''aide, appuyez de nouveau sur SOS.'),
    ('own_alarm_resolved', 'de', 'Jemand hat Ihren Alarm beendet. Wenn Sie Hilfe brauchen, drücken Sie wieder SOS.'),
    ('own_alarm_resolved', 'pt', 'Alguém encerrou seu alarme. Se precisar de ajuda, pressione SOS de novo.'),
    ('own_alarm_resolved', 'hi', 'किसी ने आपका अलार्म बंद कर दिया है। मदद चाहिए तो फिर से SOS दबाएँ।'),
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
    case c.channel when 'email' then 'Safe Route: ' || regexp_replace(s.sentence, ' ?: \{link\}$', '') when 'web_push' then 'Safe Route' end,
    case c.channel when 'sms' then 'Safe Route: ' else '' end
    || case c.channel when 'web_push' then regexp_replace(s.sentence, ' ?: \{link\}$', '.') else s.sentence end || ' ' || n.notice
from sentences as s
inner join notices as n on s.language = n.language
cross join (values ('sms'), ('email'), ('web_push')) as c (channel)
on conflict do nothing;

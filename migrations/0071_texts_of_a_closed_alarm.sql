-- migration: data
-- A walker whose watch raised the alarm has never pressed SOS, so these texts no longer say "again". An operator's own texts stay.
update core.message_templates as t set subject = replace(t.subject, s.was, s.becomes), body = replace(t.body, s.was, s.becomes)
from (
    values
    ('en', 'own_alarm_lapsed', 'Your alarm has expired because nobody closed it. If you need help, press SOS again.', 'Your alarm has expired because nobody closed it. If you need help, press SOS.'),
    ('en', 'own_alarm_resolved', 'Somebody has closed your alarm. If you need help, press SOS again.', 'Somebody has closed your alarm. If you need help, press SOS.'),
    ('de', 'own_alarm_lapsed', 'Ihr Alarm ist abgelaufen, weil ihn niemand beendet hat. Wenn Sie Hilfe brauchen, drücken Sie erneut SOS.', 'Ihr Alarm ist abgelaufen, weil ihn niemand beendet hat. Wenn Sie Hilfe brauchen, drücken Sie SOS.'),
    ('de', 'own_alarm_resolved', 'Jemand hat Ihren Alarm beendet. Wenn Sie Hilfe brauchen, drücken Sie wieder SOS.', 'Jemand hat Ihren Alarm beendet. Wenn Sie Hilfe brauchen, drücken Sie SOS.'),
    ('es', 'own_alarm_lapsed', 'Tu alarma ha caducado porque nadie la ha cerrado. Si necesitas ayuda, pulsa SOS otra vez.', 'Tu alarma ha caducado porque nadie la ha cerrado. Si necesitas ayuda, pulsa SOS.'),
    ('es', 'own_alarm_resolved', 'Alguien ha cerrado tu alarma. Si necesitas ayuda, vuelve a pulsar SOS.', 'Alguien ha cerrado tu alarma. Si necesitas ayuda, pulsa SOS.'),
    ('fr', 'own_alarm_lapsed', 'Votre alerte a expiré, car personne ne l''a close. Si vous avez besoin d''aide, appuyez de nouveau sur SOS.', 'Votre alerte a expiré, car personne ne l''a close. Si vous avez besoin d''aide, appuyez sur SOS.'),
    ('fr', 'own_alarm_resolved', 'Quelqu''un a clos votre alerte. Si vous avez besoin d''aide, appuyez de nouveau sur SOS.', 'Quelqu''un a clos votre alerte. Si vous avez besoin d''aide, appuyez sur SOS.'),
    ('hi', 'own_alarm_lapsed', 'किसी ने आपका अलार्म बंद नहीं किया, इसलिए उसकी अवधि ख़त्म हो गई। मदद चाहिए तो फिर SOS दबाएँ।', 'किसी ने आपका अलार्म बंद नहीं किया, इसलिए उसकी अवधि ख़त्म हो गई। मदद चाहिए तो SOS दबाएँ।'),
    ('hi', 'own_alarm_resolved', 'किसी ने आपका अलार्म बंद कर दिया है। मदद चाहिए तो फिर से SOS दबाएँ।', 'किसी ने आपका अलार्म बंद कर दिया है। मदद चाहिए तो SOS दबाएँ।'),
    ('pt', 'own_alarm_lapsed', 'Seu alarme expirou porque ninguém o encerrou. Se precisar de ajuda, aperte SOS de novo.', 'Seu alarme expirou porque ninguém o encerrou. Se precisar de ajuda, aperte SOS.'),
    ('pt', 'own_alarm_resolved', 'Alguém encerrou seu alarme. Se precisar de ajuda, pressione SOS de novo.', 'Alguém encerrou seu alarme. Se precisar de ajuda, pressione SOS.')
) as s (language, template, was, becomes)
where t.language = s.language and t.template in (s.template, 'drill_' || s.template);

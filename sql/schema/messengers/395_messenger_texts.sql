-- What messengers say apart from alerts, for which they use the texts of push notifications.
insert into core.message_templates (template, channel, language, subject, body)
select
    t.template,
    'web_push' as channel,
    t.language,
    'Safe Route' as subject,
    t.body
from (
    values
    ('help_button', 'en', 'I will help'),
    ('help_button', 'es', 'Voy a ayudar'),
    ('help_button', 'fr', 'Je vais aider'),
    ('help_button', 'de', 'Ich helfe'),
    ('help_button', 'pt', 'Vou ajudar'),
    ('help_button', 'hi', 'मैं मदद करूँगा/करूँगी'),
    ('messenger_connected', 'en', 'Connected. Alarms will also arrive here.'),
    ('messenger_connected', 'es', 'Conectado. Las alarmas también llegarán aquí.'),
    ('messenger_connected', 'fr', 'Connecté. Les alertes arriveront aussi ici.'),
    ('messenger_connected', 'de', 'Verbunden. Alarme kommen auch hier an.'),
    ('messenger_connected', 'pt', 'Conectado. Os alarmes também chegarão aqui.'),
    ('messenger_connected', 'hi', 'जुड़ गया। अलार्म यहाँ भी आएँगे।'),
    ('messenger_not_connected', 'en', 'No alarms arrive in this chat. To connect it, or to stop being an emergency contact, open the link in your invitation.'),
    ('messenger_not_connected', 'es', 'A este chat no llegan alarmas. Para conectarlo, o para dejar de ser contacto de emergencia, abre el enlace de tu invitación.'),
    ('messenger_not_connected', 'fr', 'Aucune alerte n''arrive dans cette discussion. Pour la connecter, ou pour ne plus être contact d''urgence, ouvrez le lien de votre invitation.'),
    ('messenger_not_connected', 'de', 'In diesem Chat kommen keine Alarme an. Um ihn zu verbinden oder kein Notfallkontakt mehr zu sein, öffnen Sie den Link in Ihrer Einladung.'),
    ('messenger_not_connected', 'pt', 'Nenhum alarme chega a esta conversa. Para conectá-la, ou para deixar de ser contato de emergência, abra o link do seu convite.'),
    ('messenger_not_connected', 'hi', 'इस चैट में अलार्म नहीं आते। इसे जोड़ने या आपातकालीन संपर्क न रहने के लिए अपने निमंत्रण का लिंक खोलें।'),
    ('messenger_not_read', 'en', 'Nobody reads this chat. To say that you will help, press the button under the alarm, or open its link. /stop disconnects this chat.'),
    ('messenger_not_read', 'es', 'Nadie lee este chat. Para decir que vas a ayudar, pulsa el botón bajo la alarma o abre su enlace. /stop desconecta este chat.'),
    ('messenger_not_read', 'fr', 'Personne ne lit cette discussion. Pour dire que vous allez aider, appuyez sur le bouton sous l''alerte ou ouvrez son lien. /stop la déconnecte.'),
    ('messenger_not_read', 'de', 'Niemand liest diesen Chat. Wenn Sie helfen, drücken Sie den Knopf unter dem Alarm, oder öffnen Sie seinen Link. /stop trennt diesen Chat.'),
    ('messenger_not_read', 'pt', 'Ninguém lê esta conversa. Para dizer que vai ajudar, toque no botão abaixo do alarme ou abra o link dele. /stop desconecta esta conversa.'),
    ('messenger_not_read', 'hi', 'यह चैट कोई नहीं पढ़ता। मदद करेंगे तो अलार्म के नीचे का बटन दबाएँ या उसका लिंक खोलें। /stop से यह चैट हट जाती है।')
) as t (template, language, body)
on conflict do nothing;

-- Message templates: one complete text for each template, channel and language.
create table if not exists core.message_templates (
    template text not null check (template ~ '^[a-z_]+$'),
    channel text not null check (channel in ('sms', 'voice', 'email', 'web_push')),
    language text not null check (language ~ '^[a-z]{2,3}$'),
    subject text,
    body text not null,
    primary key (template, channel, language),
    check ((subject is not null) = (channel in ('email', 'web_push')))
);
comment on table core.message_templates is 'Texts of messages. {names} in braces are placeholders, which docs/reference/messages.md lists. You can edit the wording, and reinstalling keeps your changes.';
comment on column core.message_templates.template is 'The template''s name. For an alert, it is alert_ followed by the cause or by a later event, as in alert_sos. A drill''s template also has the prefix drill_. Other messages use the name that is passed to core.enqueue_message.';
comment on column core.message_templates.channel is 'The channel: sms, voice (the spoken text), email or web_push. Webhooks get the web_push text.';
comment on column core.message_templates.language is 'The language, one of those in core.consent_wordings.';
comment on column core.message_templates.subject is 'The subject of an e-mail, or the title of a notification.';
comment on column core.message_templates.body is 'The message, as plain text.';
grant select on core.message_templates to saferoute_api, saferoute_auth, saferoute_tasks;

-- Messages that are not about an alert. The SMS and the e-mail have the same text, except for an invitation's end.
with texts (template, language, subject, body) as (
    values
    ('sign_up', 'en', 'Your Safe Route code', '{code} is your Safe Route code for a new account. Do not give it to anyone. If you did not ask for it, ignore this message.'),
    ('sign_up', 'es', 'Tu clave de Safe Route', '{code} es tu clave de Safe Route para una cuenta nueva. No se la des a nadie. Si no la has pedido, ignora este mensaje.'),
    ('sign_up', 'fr', 'Votre code Safe Route', '{code} est votre code Safe Route pour un nouveau compte. Ne le donnez à personne. Si vous ne l''avez pas demandé, ignorez ce message.'),
    ('sign_up', 'de', 'Ihr Safe-Route-Code', '{code} ist Ihr Safe-Route-Code für ein neues Konto. Geben Sie ihn nicht weiter. Haben Sie ihn nicht angefordert, ignorieren Sie diese Nachricht.'),
    ('sign_up', 'pt', 'Seu código do Safe Route', '{code} é seu código do Safe Route para uma nova conta. Não o passe a ninguém. Se você não o pediu, ignore esta mensagem.'),
    ('sign_up', 'hi', 'आपका Safe Route कोड', '{code} नए खाते के लिए आपका Safe Route कोड है। इसे किसी को न बताएँ। यदि आपने इसे नहीं माँगा, तो कुछ न करें।'),
    ('reset_password', 'en', 'Your Safe Route code', '{code} is your Safe Route code for a new password. Do not give it to anyone. If you did not ask for it, ignore this message.'),
    ('reset_password', 'es', 'Tu clave de Safe Route', '{code} es tu clave de Safe Route para una contraseña nueva. No se la des a nadie. Si no la has pedido, ignora este mensaje.'),
    ('reset_password', 'fr', 'Votre code Safe Route', '{code} est votre code Safe Route pour un nouveau mot de passe. Ne le donnez à personne. Si vous ne l''avez pas demandé, ignorez ce message.'),
    ('reset_password', 'de', 'Ihr Safe-Route-Code', '{code} ist Ihr Safe-Route-Code für ein neues Passwort. Geben Sie ihn nicht weiter. Haben Sie ihn nicht angefordert, ignorieren Sie diese Nachricht.'),
    ('reset_password', 'pt', 'Seu código do Safe Route', '{code} é seu código do Safe Route para uma nova senha. Não o passe a ninguém. Se você não o pediu, ignore esta mensagem.'),
    ('reset_password', 'hi', 'आपका Safe Route कोड', '{code} नए पासवर्ड के लिए आपका Safe Route कोड है। इसे किसी को न बताएँ। यदि आपने इसे नहीं माँगा, तो कुछ न करें।'),
    ('verify', 'en', 'Your Safe Route code', '{code} is your Safe Route code to confirm this phone number or e-mail address. Do not give it to anyone. If you did not ask for it, ignore this message.'),
    ('verify', 'es', 'Tu clave de Safe Route', '{code} es tu clave de Safe Route para confirmar estos datos de contacto. No se la des a nadie. Si no la has pedido, ignora este mensaje.'),
    ('verify', 'fr', 'Votre code Safe Route', '{code} est votre code Safe Route pour confirmer ces coordonnées. Ne le donnez à personne. Si vous ne l''avez pas demandé, ignorez ce message.'),
    ('verify', 'de', 'Ihr Safe-Route-Code', '{code} ist Ihr Safe-Route-Code, der diese Kontaktdaten bestätigt. Geben Sie ihn nicht weiter. Ohne Ihre Anforderung ignorieren Sie diese Nachricht.'),
    ('verify', 'pt', 'Seu código do Safe Route', '{code} é seu código do Safe Route para confirmar este contato. Não o passe a ninguém. Se não o pediu, ignore isto.'),
    ('verify', 'hi', 'आपका Safe Route कोड', '{code} इस पते की पुष्टि के लिए आपका Safe Route कोड है। इसे किसी को न बताएँ। यदि आपने इसे नहीं माँगा, तो कुछ न करें।'),
    ('no_account', 'en', 'Your Safe Route password', 'Someone asked for a new Safe Route password, but no account uses this phone number or e-mail address. If it was not you, ignore this message.'),
    ('no_account', 'es', 'Tu contraseña de Safe Route', 'Alguien ha pedido una contraseña nueva de Safe Route, pero ninguna cuenta usa estos datos. Si no la has pedido, ignora este mensaje.'),
    ('no_account', 'fr', 'Votre mot de passe Safe Route', 'Un nouveau mot de passe Safe Route a été demandé, mais aucun compte n''utilise ces coordonnées. Si ce n''était pas vous, ignorez ce message.'),
    ('no_account', 'de', 'Ihr Safe-Route-Passwort', 'Jemand will ein neues Safe-Route-Passwort, aber kein Konto hat diese Kontaktdaten. Wenn Sie es nicht waren, ignorieren Sie diese Nachricht.'),
    ('no_account', 'pt', 'Sua senha do Safe Route', 'Alguém pediu uma nova senha do Safe Route, mas nenhuma conta usa estes dados. Se não foi você, ignore esta mensagem.'),
    ('no_account', 'hi', 'आपका Safe Route पासवर्ड', 'किसी ने Safe Route का नया पासवर्ड माँगा है, पर इस पते से कोई खाता नहीं है। यदि आपने नहीं माँगा, तो कुछ न करें।'),
    ('address_changed', 'en', 'Your Safe Route account no longer uses this address', 'Your Safe Route account no longer uses this phone number or e-mail address. If you did not change it, reset your password now.'),
    ('address_changed', 'es', 'Tu cuenta de Safe Route tiene nuevos datos', 'Tu cuenta de Safe Route ya no usa estos datos de contacto. Si no los has cambiado, cambia ya tu contraseña.'),
    ('address_changed', 'fr', 'Votre compte Safe Route a de nouvelles coordonnées', 'Votre compte Safe Route n''utilise plus ces coordonnées. Si vous ne les avez pas changées, changez tout de suite votre mot de passe.'),
    ('address_changed', 'de', 'Ihr Safe-Route-Konto hat neue Kontaktdaten', 'Ihr Safe-Route-Konto hat neue Kontaktdaten anstelle dieser. Wenn Sie sie nicht geändert haben, setzen Sie sofort Ihr Passwort zurück.'),
    ('address_changed', 'pt', 'Sua conta do Safe Route tem novos dados', 'Sua conta do Safe Route não usa mais estes dados de contato. Se não foi você que mudou, redefina sua senha agora.'),
    ('address_changed', 'hi', 'आपके Safe Route खाते का नया पता', 'आपके Safe Route खाते में अब यह पता नहीं है। यदि इसे आपने नहीं बदला, तो अभी अपना पासवर्ड बदलें।'),
    ('test', 'en', 'Safe Route test {mark}', 'Safe Route TEST {mark}: this message only checks that we can reach you. Nobody is in danger, and you need not do anything.'),
    ('test', 'es', 'Prueba {mark} de Safe Route', 'PRUEBA {mark} de Safe Route: este mensaje solo comprueba que podemos contactarte. Nadie corre peligro y no tienes que hacer nada.'),
    ('test', 'fr', 'Test {mark} de Safe Route', 'TEST {mark} de Safe Route : ce message vérifie seulement que nous pouvons vous joindre. Personne n''est en danger, vous n''avez rien à faire.'),
    ('test', 'de', 'Safe-Route-Test {mark}', 'Safe-Route-TEST {mark}: Diese Nachricht prüft nur, ob wir Sie erreichen. Niemand ist in Gefahr, und Sie müssen nichts tun.'),
    ('test', 'pt', 'Teste {mark} do Safe Route', 'TESTE {mark} do Safe Route: esta mensagem só verifica se conseguimos falar com você. Ninguém está em perigo, e você não precisa fazer nada.'),
    ('test', 'hi', 'Safe Route परीक्षण {mark}', 'Safe Route परीक्षण {mark}: यह संदेश सिर्फ़ जाँचता है कि हम आप तक पहुँच सकते हैं। कोई ख़तरे में नहीं है, और आपको कुछ नहीं करना है।'),
    ('contact_confirmation', 'en', 'Are you still {from_name}''s emergency contact?', 'Safe Route: you are {from_name}''s emergency contact. We ask once a year whether that is still right. Confirm or withdraw with this link, not by reply: {link}'),
    ('contact_confirmation', 'es', '¿Sigues siendo el contacto de emergencia de {from_name}?', 'Safe Route: eres el contacto de emergencia de {from_name}. Una vez al año preguntamos si quieres seguir. Confirma o date de baja con este enlace, sin responder: {link}'),
    ('contact_confirmation', 'fr', 'Restez-vous le contact d''urgence de {from_name} ?', 'Safe Route: {from_name} vous a comme contact d''urgence. Nous le vérifions une fois par an. Confirmez ou retirez-vous avec ce lien, sans répondre : {link}'),
    ('contact_confirmation', 'de', 'Bleiben Sie Notfallkontakt von {from_name}?', 'Safe Route: Sie sind Notfallkontakt von {from_name}. Wir fragen einmal im Jahr, ob das so bleibt. Bestätigen oder widerrufen Sie mit dem Link, nicht per Antwort: {link}'),
    ('contact_confirmation', 'pt', 'Você continua sendo contato de emergência de {from_name}?', 'Safe Route: você é contato de emergência de {from_name}. Perguntamos uma vez por ano se isso continua valendo. Confirme ou desista pelo link, sem responder: {link}'),
    ('contact_confirmation', 'hi', 'क्या आप अब भी {from_name} के आपातकालीन संपर्क हैं?', 'Safe Route: आप {from_name} के आपातकालीन संपर्क हैं। हम साल में एक बार इसकी पुष्टि करते हैं। जवाब न भेजें, इस लिंक से पुष्टि करें या हटें: {link}'),
    ('arrived', 'en', '{from_name} has arrived', 'Safe Route: {from_name} has arrived ({time}).'),
    ('arrived', 'es', '{from_name} ha llegado', 'Safe Route: {from_name} ha llegado ({time}).'),
    ('arrived', 'fr', '{from_name} est à destination', 'Safe Route: {from_name} est à destination ({time}).'),
    ('arrived', 'de', '{from_name} ist angekommen', 'Safe Route: {from_name} ist angekommen ({time}).'),
    ('arrived', 'pt', '{from_name} chegou', 'Safe Route: {from_name} já chegou ({time}).'),
    ('arrived', 'hi', '{from_name} पहुँच गए हैं', 'Safe Route: {from_name} पहुँच गए हैं ({time})।'),
    ('last_seen_at_destination', 'en', '{from_name} was last seen at the destination', 'Safe Route: {from_name} was last seen at the destination ({time}), and has not confirmed the arrival.'),
    ('last_seen_at_destination', 'es', '{from_name} estaba en su destino', 'Safe Route: {from_name} estaba en su destino ({time}), pero no ha confirmado la llegada.'),
    ('last_seen_at_destination', 'fr', 'Dernière position de {from_name} : à destination', 'Safe Route: la dernière position de {from_name} est à destination ({time}), sans confirmation de sa part.'),
    ('last_seen_at_destination', 'de', '{from_name} war zuletzt am Ziel', 'Safe Route: {from_name} war zuletzt am Ziel ({time}), hat die Ankunft aber nicht bestätigt.'),
    ('last_seen_at_destination', 'pt', '{from_name} estava no destino', 'Safe Route: {from_name} estava no destino ({time}), mas não confirmou a chegada.'),
    ('last_seen_at_destination', 'hi', '{from_name} आख़िरी बार मंज़िल पर थे', 'Safe Route: {from_name} आख़िरी बार मंज़िल पर थे ({time}), पर पहुँचने की पुष्टि नहीं की।'),
    ('walk_ended', 'en', '{from_name} has ended the walk', 'Safe Route: {from_name} has ended the walk ({time}), but was last seen away from the destination.'),
    ('walk_ended', 'es', '{from_name} ha terminado el paseo', 'Safe Route: {from_name} ha terminado el paseo ({time}), pero estaba lejos de su destino.'),
    ('walk_ended', 'fr', '{from_name} a mis fin à son trajet', 'Safe Route: {from_name} a mis fin à son trajet ({time}), mais sa dernière position est loin de la destination.'),
    ('walk_ended', 'de', '{from_name} hat den Weg beendet', 'Safe Route: {from_name} hat den Weg beendet ({time}), war zuletzt aber nicht am Ziel.'),
    ('walk_ended', 'pt', '{from_name} encerrou a caminhada', 'Safe Route: {from_name} encerrou a caminhada ({time}), mas a última posição fica longe do destino.'),
    ('walk_ended', 'hi', '{from_name} ने सफ़र ख़त्म किया', 'Safe Route: {from_name} ने सफ़र ख़त्म किया ({time}), पर आख़िरी जगह मंज़िल से दूर थी।'),
    ('ended_without_code', 'en', 'Please check on {from_name}', 'Safe Route: {from_name}''s walk was ended without the code ({time}), while it was late or away from the destination. Please check that {from_name} is safe.'),
    ('ended_without_code', 'es', 'Comprueba que {from_name} se encuentra bien', 'Safe Route: el paseo de {from_name} se ha terminado sin la clave ({time}), con retraso o lejos del destino. Comprueba que {from_name} se encuentra bien.'),
    ('ended_without_code', 'fr', 'Prenez des nouvelles de {from_name}', 'Safe Route: le trajet de {from_name} a été terminé sans le code ({time}), en retard ou loin de la destination. Vérifiez que {from_name} va bien.'),
    ('ended_without_code', 'de', 'Bitte fragen Sie bei {from_name} nach', 'Safe Route: Der Weg von {from_name} wurde ohne den Code beendet ({time}), verspätet oder fern vom Ziel. Bitte prüfen Sie, ob {from_name} in Sicherheit ist.'),
    ('ended_without_code', 'pt', 'Veja se {from_name} está bem', 'Safe Route: a caminhada de {from_name} foi encerrada sem o código ({time}), com atraso ou longe do destino. Veja se {from_name} está bem.'),
    ('ended_without_code', 'hi', '{from_name} की ख़बर लें', 'Safe Route: {from_name} का सफ़र बिना कोड के ख़त्म किया गया ({time}), देर से या मंज़िल से दूर। पता करें कि {from_name} सुरक्षित हैं।'),
    ('contact_invitation', 'en', '{from_name} asks you to be an emergency contact', '{from_name} would like you to be their emergency contact on Safe Route. Say yes or no: {link} Or accept by giving {from_name} the code {code}. {terms}'),
    ('contact_invitation', 'es', '{from_name} quiere que seas su contacto de emergencia', '{from_name} quiere que seas su contacto de emergencia en Safe Route. Tu respuesta: {link} O acepta dando a {from_name} la clave {code}. {terms}'),
    ('contact_invitation', 'fr', '{from_name} souhaite vous nommer contact d''urgence', '{from_name} souhaite vous avoir comme contact d''urgence sur Safe Route. Votre réponse : {link} Ou acceptez en donnant à {from_name} le code {code}. {terms}'),
    ('contact_invitation', 'de', '{from_name} möchte Sie als Notfallkontakt angeben', '{from_name} möchte Sie bei Safe Route als Notfallkontakt angeben. Ihre Antwort: {link} Oder stimmen Sie zu, indem Sie {from_name} den Code {code} nennen. {terms}'),
    ('contact_invitation', 'pt', '{from_name} quer indicar você como contato de emergência', '{from_name} quer indicar você como contato de emergência no Safe Route. Sua resposta: {link} Ou aceite dando a {from_name} o código {code}. {terms}'),
    ('contact_invitation', 'hi', '{from_name} आपको आपातकालीन संपर्क बनाना चाहते हैं', '{from_name} आपको Safe Route पर अपना आपातकालीन संपर्क बनाना चाहते हैं। आपका जवाब: {link} या सहमत हों तो {from_name} को कोड {code} बताएँ। {terms}')
),

-- Carriers require the first SMS to name what will be sent, the rates and STOP.
terms (language, email, sms) as (
    values
    ('en', 'If you do nothing, you will get no messages.', 'We send alerts by SMS and call only if you accept. Rates may apply. Reply STOP to opt out.'),
    ('es', 'Si no haces nada, no te escribiremos.', 'Solo si aceptas te avisaremos por SMS y llamada. Pueden aplicarse tarifas. Baja: responde STOP.'),
    ('fr', 'Sans réponse, vous ne recevrez aucun message.', 'Alertes par SMS et appel seulement si vous acceptez. Frais possibles. Pour refuser, répondez STOP.'),
    ('de', 'Wenn Sie nichts tun, erhalten Sie keine Nachrichten.', 'Nur dann alarmieren wir Sie per SMS und Anruf. Es können Gebühren anfallen. Abmelden: Antworten Sie STOP.'),
    ('pt', 'Sem resposta, não receberá nada.', 'Se aceitar: SMS e ligações. Pode haver tarifas. Para sair, envie STOP.'),
    ('hi', 'कुछ न करने पर आपको कोई संदेश नहीं मिलेगा।', 'सहमति पर ही SMS और कॉल से अलर्ट मिलेंगे। शुल्क लग सकता है। रोकने के लिए STOP लिखें।')
)

insert into core.message_templates (template, channel, language, subject, body)
select
    t.template,
    c.channel,
    t.language,
    case c.channel when 'email' then t.subject end as subject,
    replace(t.body, '{terms}', case c.channel when 'sms' then e.sms else e.email end) as body
from texts as t
inner join terms as e on t.language = e.language
cross join (values ('sms'), ('email')) as c (channel)
on conflict do nothing;

-- migration: data
-- An operator's own "yes" was any agreement, such as "on my way". It must not come to mean "I am home".
delete from core.reply_phrases as p
where (p.meaning, p.sender, p.phrase) not in (select i.meaning, i.sender, i.phrase from core.installed_replies as i)
    and p.meaning in ('yes', 'filler') and (
        p.phrase in (select i.phrase from core.installed_replies as i)
        or p.phrase in (select h.phrase from core.reply_phrases as h where h.meaning = 'home')
        or p.meaning = 'yes' and core.whole_reply_meaning(p.phrase, p.sender, null) in ('ok', 'home', 'arrived')
    );
update core.reply_phrases as p set meaning = 'coming'
where p.meaning = 'yes'
    and (p.meaning, p.sender, p.phrase) not in (select i.meaning, i.sender, i.phrase from core.installed_replies as i);

-- The Spanish reminder asked whether she is still in danger, so a yes to one that was already sent is no all-clear.
update core.alert_deliveries as d set kind = 'updated'
where d.kind = 'reminder' and d.language = 'es' and d.attempts > 0
    and d.alert_id in (select a.alert_id from core.alerts as a where a.ended_at is null);
update core.message_templates as t set
    subject = replace(t.subject, s.was, s.becomes), body = replace(t.body, s.was, s.becomes)
from (values ('¿Sigue {from_name} en peligro?', '¿Se encuentra {from_name} a salvo?')) as s (was, becomes)
where t.language = 'es' and t.template in ('reminder', 'drill_reminder');

-- Each question names its answers before its notice. The rest of an operator's own text stays.
update core.message_templates as t set
    body = replace(replace(t.body, s.ok_or_link, s.only_link), r.notice, r.request || ' ' || r.notice)
from (
    values
    (
        'en',
        'Not an emergency service: in danger, call the local emergency number.',
        'Safe Route is not an emergency service. If someone is in danger, call the local emergency number.',
        'Reply OK or open {link}',
        'Check in here: {link}',
        'If you are home, reply HOME.',
        'Reply SAFE if so, OK if you are still helping, or NO.',
        'Reply SAFE once you know, or NO if you cannot help.',
        'Press 1 if you are still helping, 2 if {from_name} is safe, or 3 if you cannot help.'
    ),
    (
        'de',
        'Kein Notdienst: Bei Gefahr die örtliche Notrufnummer anrufen.',
        'Safe Route ist kein Notdienst. Bei Gefahr rufen Sie die örtliche Notrufnummer an.',
        'Antworten Sie OK oder öffnen Sie {link}',
        'Hier melden Sie sich: {link}',
        'Wenn Sie zu Hause sind, antworten Sie ZUHAUSE.',
        'Antworten Sie IN SICHERHEIT, OK (Sie helfen noch) oder NEIN.',
        'Antworten Sie IN SICHERHEIT, sobald Sie das wissen, oder NEIN, wenn Sie nicht helfen können.',
        'Drücken Sie die 1, wenn Sie noch helfen, die 2, wenn {from_name} in Sicherheit ist, oder die 3, wenn Sie nicht helfen können.'
    ),
    (
        'es',
        'No es un servicio de emergencias: en peligro, llama al teléfono local de emergencias.',
        'Safe Route no es un servicio de emergencias. Si hay peligro, llama al teléfono local de emergencias.',
        'Responde OK o abre {link}',
        'Confirma en {link}',
        'Si ya llegaste a casa, responde CASA.',
        'Responde A SALVO, OK si sigues ayudando, o NO.',
        'Responde A SALVO cuando lo sepas, o NO si no puedes ayudar.',
        'Pulsa 1 si sigues ayudando, 2 si {from_name} está a salvo, o 3 si no puedes ayudar.'
    ),
    (
        'fr',
        'Ceci n''est pas un service d''urgence : en danger, appelez le numéro d''urgence local.',
        'Safe Route n''est pas un service d''urgence. En cas de danger, appelez le numéro d''urgence local.',
        'Répondez OK ou ouvrez {link}',
        'Confirmez ici : {link}',
        'Une fois chez vous, répondez MAISON.',
        'Répondez EN SÉCURITÉ, OK si vous aidez encore, ou NON.',
        'Répondez EN SÉCURITÉ dès que vous le savez, ou NON si vous ne pouvez pas aider.',
        'Appuyez sur 1 si vous aidez encore, sur 2 si {from_name} est en sécurité, ou sur 3 si vous ne pouvez pas aider.'
    ),
    (
        'pt',
        'Não é um serviço de emergência: em perigo, ligue para o número local de emergência.',
        'Safe Route não é um serviço de emergência. Em caso de perigo, ligue para o número local de emergência.',
        'Responda OK ou abra {link}',
        'Confirme aqui: {link}',
        'Se já está em casa, responda CASA.',
        'Responda A SALVO, OK (ainda ajudo) ou NÃO.',
        'Responda A SALVO quando souber, ou NÃO se não puder ajudar.',
        'Pressione 1 se ainda está ajudando, 2 se {from_name} está em segurança, ou 3 se não pode ajudar.'
    ),
    (
        'hi',
        'यह आपातकालीन सेवा नहीं है: ख़तरे में स्थानीय आपातकालीन नंबर पर कॉल करें।',
        'Safe Route आपातकालीन सेवा नहीं है। ख़तरा हो तो स्थानीय आपातकालीन नंबर पर कॉल करें।',
        'OK लिखें या खोलें: {link}',
        'यहाँ ख़बर दें: {link}',
        'घर पहुँच गए हों तो HOME लिखें।',
        'हाँ तो SAFE, मदद जारी हो तो OK, वरना NO लिखें।',
        'वे सुरक्षित मिलें तो SAFE, मदद न कर सकें तो NO लिखें।',
        'मदद जारी हो तो 1, {from_name} सुरक्षित हों तो 2, और मदद न कर सकें तो 3 दबाएँ।'
    )
) as s (language, notice, long_notice, ok_or_link, only_link, home, is_safe, thanks, keys)
cross join lateral (
    values
    ('{arrival_due,are_you_home,own_alarm_raised}'::text[], 'sms', s.notice, s.home),
    ('{reply_not_ended,reply_unclear,reply_you_or_other}', 'sms', s.notice, s.home),
    ('{reminder}', 'sms', s.notice, s.is_safe),
    ('{reply_acknowledged}', 'sms', s.notice, s.thanks),
    ('{reminder}', 'voice', s.long_notice, s.keys)
) as r (templates, channel, notice, request)
where t.language = s.language and t.channel = r.channel and replace(t.template, 'drill_', '') = any(r.templates)
    and strpos(t.body, r.request) = 0;

alter table core.reply_phrases validate constraint reply_phrases_meaning_check;

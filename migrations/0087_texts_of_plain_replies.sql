-- migration: data
-- Only the words that an operator has not changed are replaced.
update core.message_templates as t set
    subject = replace(t.subject, s.was, s.becomes), body = replace(t.body, s.was, s.becomes)
from (
    values
    ('en', 'own_alarm_raised', 'We had no answer, so', 'You have not checked in, so'),
    (
        'en', 'reply_which', 'Open alarm: {from_name}. To help, reply OK and the name, or use the link.',
        'Send it again with the name ({from_name}). To help, reply OK and the name. If you know that all is well, reply SAFE and the name.'
    ),
    (
        'en', 'reply_you_or_other', 'I''m OK. To help, reply OK and the name.',
        'I''m OK. If it is about them, send the same words and the name.'
    ),
    (
        'de', 'own_alarm_raised', 'Wir haben keine Antwort und alarmieren',
        'Ihre Bestätigung fehlt, daher alarmieren wir'
    ),
    (
        'de', 'reply_which', 'Offener Alarm: {from_name}. Zum Helfen antworten Sie OK und den Namen, oder öffnen Sie den Link.',
        'Schreiben Sie es noch einmal mit dem Namen ({from_name}). Zum Helfen antworten Sie OK und den Namen, zur Entwarnung IN SICHERHEIT und den Namen.'
    ),
    (
        'de', 'reply_you_or_other', 'Zum Helfen: OK und der Name.',
        'Geht es nicht um Sie, wiederholen Sie es mit dem Namen am Ende.'
    ),
    ('es', 'own_alarm_raised', 'Sin respuesta tuya,', 'Como no has confirmado,'),
    (
        'es', 'reply_which', 'Alarma abierta: {from_name}. Para ayudar, responde OK y el nombre, o usa el enlace.',
        'Repite tu mensaje con el nombre ({from_name}). Para ayudar, responde OK y el nombre. Si sabes que todo va bien, A SALVO y el nombre.'
    ),
    (
        'es', 'reply_you_or_other', 'BIEN. Para ayudar, OK y el nombre.',
        'BIEN. Si no hablas de ti, repite tu mensaje con el nombre al final.'
    ),
    ('fr', 'own_alarm_raised', 'Sans réponse de votre part,', 'Sans confirmation de votre part,'),
    (
        'fr', 'reply_which', 'Alerte en cours : {from_name}. Pour aider, répondez OK et le nom, ou ouvrez le lien.',
        'Renvoyez votre message avec le nom ({from_name}). Pour aider, répondez OK et le nom. Si vous savez que tout va bien, EN SÉCURITÉ et le nom.'
    ),
    (
        'fr', 'reply_you_or_other', 'Pour aider : OK et le nom.',
        'S''il ne s''agit pas de vous, renvoyez votre message suivi du nom.'
    ),
    ('pt', 'own_alarm_raised', 'Sem resposta sua,', 'Sem sua confirmação,'),
    (
        'pt', 'reply_which', 'Alarme aberto: {from_name}. Para ajudar, responda OK e o nome, ou use o link.',
        'Repita com o nome ({from_name}). Para ajudar, responda OK e o nome. Se souber que está tudo bem, A SALVO e o nome.'
    ),
    ('pt', 'reply_you_or_other', 'BEM. Para ajudar, OK e o nome.', 'BEM. Se não é você, repita com o nome no fim.'),
    ('hi', 'own_alarm_raised', 'जवाब न मिलने पर', 'पुष्टि न मिलने पर'),
    (
        'hi', 'reply_which', 'चालू अलार्म: {from_name}। मदद के लिए OK और नाम लिखें, या लिंक खोलें।',
        'नाम ({from_name}) के साथ फिर भेजें। मदद के लिए OK और नाम, वे सुरक्षित हों तो SAFE और नाम लिखें।'
    ),
    ('hi', 'reply_you_or_other', 'मदद करने के लिए OK और नाम।', 'उनकी बात हो तो अंत में नाम जोड़कर फिर भेजें।')
) as s (language, template, was, becomes)
where t.language = s.language and t.template in (s.template, 'drill_' || s.template);

update core.message_templates as t
set body = regexp_replace(t.body, 'सिर्फ़ (यहाँ ख़बर दें|OK लिखें या खोलें):', 'सिर्फ़ OK लिखें, या खोलें:')
where t.language = 'hi' and t.template in ('reply_unclear', 'drill_reply_unclear');

update core.alert_deliveries as d set reason = case
    when a.is_drill then 'drill'
    when d.kind in ('acknowledged', 'reminder') then 'helper'
    when d.kind not in ('alert', 'duress', 'updated') then 'end'
    when d.first_news = 1 then 'alarm'
    when d.first_news <= a.news then 'news'
    when d.tier = a.tier_offset + 1 then 'restart'
    else 'repeat'
end
from core.alerts as a
where d.alert_id = a.alert_id and d.state = 'queued' and d.next_attempt_at is not null;

do $$
declare
    v_row core.reply_phrases;
begin
    for v_row in
        select p.* from core.reply_phrases as p
        where (p.meaning, p.sender, p.phrase) not in (select i.meaning, i.sender, i.phrase from core.installed_replies as i)
            and p.meaning not in ('help', 'own_help', 'harmless')
            and not exists (select from core.reply_clauses(p.phrase, p.sender, null) as c where c.clause = p.phrase and c.meaning is not null)
            and core.whole_reply_meaning(p.phrase, p.sender, null) is distinct from p.meaning
            or p.meaning in ('delay', 'reason', 'detail', 'met', 'well')
        order by p.language, p.phrase
    loop
        raise warning 'Your reply phrase "%" (%, %) is kept, but no longer acts. List whole sentences without punctuation instead.',
            v_row.phrase, v_row.language, v_row.meaning;
    end loop;
end
$$;

alter table core.reply_phrases validate constraint reply_phrases_meaning_check;

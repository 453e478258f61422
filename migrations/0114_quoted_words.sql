-- migration: data
-- A message now quotes the words that it passes on. An operator's own sentences stay.
update core.message_templates as t set
    subject = replace(t.subject, s.request, ''), body = replace(t.body, s.request, '')
from (
    values
    ('en', ' Please read it.'),
    ('de', ' Bitte lesen Sie es.'),
    ('es', ' Lee su mensaje.'),
    ('fr', ' Lisez son message.'),
    ('pt', ' Leia a mensagem.'),
    ('hi', ' कृपया पढ़ें।')
) as s (language, request)
where t.language = s.language and replace(t.template, 'drill_', '') in ('contact_wrote', 'wrote_after_end');

delete from core.message_templates where template in ('words_at_link', 'note_in_outage');

-- These texts were a few characters too long for their last part.
update core.message_templates as t set
    subject = replace(t.subject, s.was, s.becomes), body = replace(t.body, s.was, s.becomes)
from (
    values
    ('escalated_concern', 'no one has responded.', 'nobody responded.'),
    (
        'reply_more_time', 'You are checked in. Your walk has NOT ended, so we will ask again. Once you are home, reply',
        'You are checked in, but your walk has NOT ended. Once home, reply'
    ),
    ('reply_shown_after_end', 'is closed, but the other contacts can read', 'is closed, but others can read')
) as s (template, was, becomes)
where t.language = 'en' and replace(t.template, 'drill_', '') = s.template;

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

-- In some countries, and through some providers, a reply to an SMS never reaches us. An SMS must not ask for one there:
-- a walker who replies OK would believe that she has checked in.
create table if not exists core.sms_countries (
    country text primary key check (country ~ '^[1-9][0-9]*$'),
    takes_replies boolean not null
);
comment on table core.sms_countries is 'The countries from which replies to our SMS can or cannot arrive. A number that matches no row can reply. Reinstalling keeps your changes.';
comment on column core.sms_countries.country is 'A calling code without +, or a longer prefix. The longest match applies.';
comment on column core.sms_countries.takes_replies is 'If this is false, an SMS to that country offers only its link.';
grant select on core.sms_countries to saferoute_tasks;

-- India's carriers replace a foreign sender by a random number.
insert into core.sms_countries (country, takes_replies) values ('91', false) on conflict do nothing;

-- Replacing phrases, instead of keeping a second text for each template, carries an operator's edits over to both.
create table if not exists core.reply_requests (
    request text primary key check (request <> ''),
    one_way text not null
);
comment on table core.reply_requests is 'The phrases of core.message_templates that ask for a reply. If you reword one there, add the new wording here.';
comment on column core.reply_requests.request is 'The phrase, exactly as the templates have it.';
comment on column core.reply_requests.one_way is 'What replaces it if a reply cannot arrive.';
grant select on core.reply_requests to saferoute_tasks;

insert into core.reply_requests (request, one_way) values
('Reply OK if you will help.', 'To help, open the link.'),
('Responde OK si ayudas.', 'Ayuda con el enlace.'),
('Répondez OK si vous allez aider.', 'Pour aider, ouvrez le lien.'),
('Antworten Sie OK, wenn Sie helfen.', 'Zum Helfen öffnen Sie den Link.'),
('Responda OK se for ajudar.', 'Para ajudar, abra o link.'),
('मदद करेंगे तो OK लिखें।', 'मदद के लिए लिंक खोलें।'),
('Reply OK or open {link}', 'Check in here: {link}'),
('Responde OK o abre {link}', 'Confirma en {link}'),
('Répondez OK ou ouvrez {link}', 'Confirmez ici : {link}'),
('Antworten Sie OK oder öffnen Sie {link}', 'Hier melden Sie sich: {link}'),
('Responda OK ou abra {link}', 'Confirme aqui: {link}'),
('OK लिखें या खोलें: {link}', 'यहाँ ख़बर दें: {link}'),
(' Reply STOP to opt out.', ''),
(' Baja: responde STOP.', ''),
(' Pour refuser, répondez STOP.', ''),
(' Abmelden: Antworten Sie STOP.', ''),
(' Para sair, envie STOP.', ''),
(' रोकने के लिए STOP लिखें।', '')
on conflict do nothing;

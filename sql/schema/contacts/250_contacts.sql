-- Emergency contacts are people whom a walker names and who, once they agree, are alerted when something goes wrong.
create table if not exists core.site (
    is_only_row boolean primary key default true check (is_only_row),
    public_url text not null check (public_url ~ '^https?://[^/?#\s]+(/[^?#\s]*[^/?#\s])?$'),
    allows_local_webhooks boolean not null default false,
    sos_joins_within interval not null default '12 hours',
    usual_alerts_a_day integer not null default 10,
    invitation_share numeric not null default 0.5
);
comment on table core.site is 'Settings of the platform that messages need, in one row.';
comment on column core.site.public_url is 'The public URL of the API, without a trailing slash. Links in messages begin with it.';
comment on column core.site.allows_local_webhooks is 'Whether webhooks may use http and local addresses. It is for testing only, and must be off if strangers can sign up.';
comment on column core.site.sos_joins_within is 'A user''s new SOS is merged into their open alert if that alert was raised, or last received an SOS, less than this long ago. With 0, every SOS is a separate alert.';
comment on column core.site.usual_alerts_a_day is 'If a user raises more alerts than this in 24 hours, repeat SMS and calls to their contacts are delayed, and the operator''s console reports the account.';
comment on column core.site.invitation_share is 'The fraction, 0 to 1, of each spend limit and each country limit in core.message_limits that invitations and arrival messages may use. The rest is reserved for one-time codes.';
insert into core.site (public_url) values ('http://127.0.0.1:18000') on conflict do nothing;
grant select on core.site to saferoute_api, saferoute_auth;

create table if not exists core.consent_wordings (
    version smallint not null check (version > 0),
    language text not null check (language ~ '^[a-z]{2,3}$'),
    statement text not null,
    primary key (version, language)
);
comment on table core.consent_wordings is 'Every version of the statement to which contacts agree. Any change needs a new version in all languages, because earlier consents refer to the old text.';
comment on column core.consent_wordings.statement is 'The text shown before the contact agrees. {from_name} is replaced by the name with which the walker introduces themselves.';
grant select on core.consent_wordings to saferoute_api, saferoute_tasks;

insert into core.consent_wordings (version, language, statement) values
(1, 'en', '{from_name} asks to name you as an emergency contact. If you agree, you get a message when {from_name} calls for help on a walk, or does not arrive; it can hold where they are. Your name and this address are kept for that and for nothing else. You can withdraw at any time, with this link.'),
(1, 'es', '{from_name} quiere añadirte como contacto de emergencia. Si aceptas, recibirás un mensaje cuando {from_name} pida ayuda durante un paseo o no llegue; puede indicar dónde se encuentra. Tu nombre y esta dirección se guardan solo para eso. Puedes retirarte en cualquier momento con este enlace.'),
(1, 'fr', '{from_name} souhaite vous ajouter comme contact d’urgence. Si vous acceptez, vous recevrez un message lorsque {from_name} appelle à l’aide pendant un trajet à pied ou n’arrive pas ; il peut indiquer sa position. Votre nom et cette adresse ne sont conservés que pour cela. Vous pouvez vous retirer à tout moment avec ce lien.'),
(1, 'de', '{from_name} möchte Sie als Notfallkontakt angeben. Wenn Sie zustimmen, erhalten Sie eine Nachricht, wenn {from_name} unterwegs um Hilfe ruft oder nicht ankommt; sie kann den Standort enthalten. Ihr Name und diese Adresse werden nur dafür gespeichert. Sie können Ihre Zustimmung jederzeit mit diesem Link widerrufen.'),
(1, 'pt', '{from_name} quer indicar você como contato de emergência. Se você aceitar, receberá uma mensagem quando {from_name} pedir ajuda durante uma caminhada ou não chegar; ela pode conter a localização. Seu nome e este endereço são guardados só para isso. Você pode desistir a qualquer momento com este link.'),
(1, 'hi', '{from_name} आपको अपना आपातकालीन संपर्क बनाना चाहते हैं। यदि आप सहमत हैं, तो जब {from_name} पैदल चलते समय मदद माँगेंगे या नहीं पहुँचेंगे, तब आपको संदेश मिलेगा; उसमें उनका स्थान हो सकता है। आपका नाम और यह पता केवल इसी के लिए रखा जाता है। आप इस लिंक से कभी भी अपनी सहमति वापस ले सकते हैं।'),
(2, 'en', '{from_name} asks to name you as an emergency contact. If you agree, Safe Route alerts you when {from_name} calls for help on a walk, or does not arrive, and may tell you of an arrival. A message can say where they are. A phone number gets text messages (SMS) and automatic calls, a mailbox gets e-mails, and an app that you connect gets notifications. Their number varies, and message and data rates may apply. Your name and addresses are kept for that and for nothing else. You can withdraw at any time with this link, or by replying STOP to an SMS that offers a reply.'),
(2, 'es', '{from_name} quiere añadirte como contacto de emergencia. Si aceptas, Safe Route te avisará cuando {from_name} pida ayuda durante un paseo o no llegue, y puede avisarte de su llegada. Un mensaje puede indicar dónde se encuentra. Un teléfono recibe mensajes de texto (SMS) y llamadas automáticas, un buzón recibe correos y una aplicación que conectes recibe notificaciones. Su frecuencia varía y pueden aplicarse tarifas de mensajes y datos. Tu nombre y tus direcciones se guardan solo para eso. Puedes retirarte en cualquier momento con este enlace, o respondiendo STOP a un SMS que ofrezca responder.'),
(2, 'fr', '{from_name} souhaite vous ajouter comme contact d’urgence. Si vous acceptez, Safe Route vous alerte lorsque {from_name} appelle à l’aide pendant un trajet à pied ou n’arrive pas, et peut vous annoncer son arrivée. Un message peut indiquer sa position. Un téléphone reçoit des SMS et des appels automatiques, une boîte mail des e-mails, et une application que vous connectez des notifications. Leur fréquence varie, et des frais de messages et de données peuvent s’appliquer. Votre nom et vos coordonnées ne sont conservés que pour cela. Vous pouvez vous retirer à tout moment avec ce lien, ou en répondant STOP à un SMS qui propose de répondre.'),
(2, 'de', '{from_name} möchte Sie als Notfallkontakt angeben. Wenn Sie zustimmen, alarmiert Safe Route Sie, wenn {from_name} unterwegs um Hilfe ruft oder nicht ankommt, und kann Ihnen die Ankunft melden. Eine Nachricht kann den Standort enthalten. Eine Telefonnummer erhält SMS und automatische Anrufe, ein Postfach E-Mails und eine App, die Sie verbinden, Benachrichtigungen. Die Häufigkeit schwankt, und es können Gebühren für Nachrichten und Daten anfallen. Ihr Name und Ihre Kontaktdaten werden nur dafür gespeichert. Sie können jederzeit mit diesem Link widerrufen, oder mit STOP auf eine SMS, die eine Antwort anbietet.'),
(2, 'pt', '{from_name} quer indicar você como contato de emergência. Se você aceitar, o Safe Route avisará quando {from_name} pedir ajuda durante uma caminhada ou não chegar, e poderá avisar da chegada. Uma mensagem pode conter a localização. Um telefone recebe mensagens de texto (SMS) e ligações automáticas, uma caixa de correio recebe e-mails, e um aplicativo que você conectar recebe notificações. A frequência varia, e pode haver tarifas de mensagens e dados. Seu nome e seus endereços são guardados só para isso. Você pode desistir a qualquer momento com este link, ou respondendo STOP a um SMS que ofereça resposta.'),
(2, 'hi', '{from_name} आपको अपना आपातकालीन संपर्क बनाना चाहते हैं। यदि आप सहमत हैं, तो जब {from_name} पैदल चलते समय मदद माँगेंगे या नहीं पहुँचेंगे, तब Safe Route आपको सूचित करेगा, और उनके पहुँचने की ख़बर भी दे सकता है। संदेश में उनका स्थान हो सकता है। फ़ोन नंबर पर SMS और स्वचालित कॉल आते हैं, ई-मेल पते पर ई-मेल, और आपके जोड़े हुए ऐप पर सूचनाएँ। इनकी संख्या बदलती रहती है, और संदेश व डेटा का शुल्क लग सकता है। आपका नाम और पते केवल इसी के लिए रखे जाते हैं। आप कभी भी इस लिंक से सहमति वापस ले सकते हैं, या जिस SMS में जवाब का विकल्प हो उस पर STOP लिखकर।')
on conflict do nothing;

create table if not exists core.contacts (
    contact_id uuid primary key,
    user_id uuid not null,
    name text not null check (length(name) between 1 and 80),
    from_name text not null check (length(from_name) between 1 and 40),
    channel text not null check (channel in ('sms', 'email')),
    address text not null,
    language text not null,
    priority smallint not null check (priority between 1 and 100),
    state text not null default 'invited' check (state in ('invited', 'accepted', 'declined', 'withdrawn')),
    added_at timestamptz not null default now(),
    invited_at timestamptz not null default now(),
    answered_at timestamptz,
    code_digest bytea,
    code_expires_at timestamptz,
    code_tries smallint not null default 0,
    contact_user_id uuid,
    blocked_by text,
    ask_again_at timestamptz not null default now() + interval '1 year',
    times_asked smallint not null default 0,
    constraint contacts_address unique (user_id, channel, address)
);
comment on table core.contacts is 'Emergency contacts of walkers. Only those who have accepted are ever alerted.';
comment on column core.contacts.contact_id is 'The contact''s id, generated by the client.';
comment on column core.contacts.user_id is 'The walker.';
comment on column core.contacts.name is 'The walker''s name for the contact.';
comment on column core.contacts.from_name is 'The name with which the walker introduces themselves to this contact. Accounts have no names of their own.';
comment on column core.contacts.channel is 'How the contact is reached: sms or email.';
comment on column core.contacts.address is 'A number in E.164, or an e-mail address in lower case.';
comment on column core.contacts.language is 'Language of messages to the contact, one of core.consent_wordings.';
comment on column core.contacts.priority is 'The order in which contacts are alerted, lowest first.';
comment on column core.contacts.state is 'One of invited (no answer yet), accepted, declined (refused the invitation) or withdrawn (refused after accepting).';
comment on column core.contacts.added_at is 'When the walker added the contact.';
comment on column core.contacts.invited_at is 'When the last invitation was sent.';
comment on column core.contacts.answered_at is 'When the contact last accepted or refused; null if they have not answered.';
comment on column core.contacts.code_digest is 'SHA-256 of contact_id and the code of the last invitation. The code has only six digits, so what prevents guessing is the limit of five attempts, not the hash.';
comment on column core.contacts.code_expires_at is 'When the code expires.';
comment on column core.contacts.code_tries is 'The number of wrong attempts since the last invitation. After five, the code is invalid.';
comment on column core.contacts.contact_user_id is 'The contact''s own account, once they have opened their link while signed in; null until then.';
comment on column core.contacts.blocked_by is 'The phone number from which we send SMS, if the contact has blocked it; otherwise null. The provider rejects our SMS until the contact sends START to that number. If we do not know the number, this holds the id of the provider''s messaging service instead.';
comment on column core.contacts.ask_again_at is 'When a contact who has accepted is next asked to confirm. See core.ask_contacts_again.';
comment on column core.contacts.times_asked is 'The number of steps that core.ask_contacts_again has taken since the contact''s last answer.';
create index if not exists contacts_to_ask on core.contacts (ask_again_at) where state = 'accepted';
create index if not exists contacts_reached on core.contacts (address);
create index if not exists contacts_account on core.contacts (contact_user_id);
grant select, insert, update, delete on core.contacts to saferoute_api;

create table if not exists core.contact_links (
    digest bytea primary key check (length(digest) = 32),
    contact_id uuid not null references core.contacts on delete cascade,
    user_id uuid not null,
    made_at timestamptz not null default now()
);
comment on table core.contact_links is 'Links that were sent to contacts, with which they accept or withdraw their consent. A link does not expire, because an opt-out must never fail. It works for as long as the contact exists with the same address.';
comment on column core.contact_links.digest is 'SHA-256 of the link''s token, which has 256 random bits.';
comment on column core.contact_links.contact_id is 'The contact to whom the link was sent.';
comment on column core.contact_links.user_id is 'The walker.';
comment on column core.contact_links.made_at is 'When the link was sent.';
create index if not exists contact_links_contact on core.contact_links (contact_id);
create index if not exists contact_links_user on core.contact_links (user_id);
grant select, insert, delete on core.contact_links to saferoute_api;

create table if not exists core.contact_consents (
    consent_id uuid primary key,
    user_id uuid not null,
    contact_id uuid not null,
    event text not null check (event in ('invited', 'given', 'declined', 'withdrawn', 'removed')),
    means text check (means in ('link', 'code', 'reply', 'account')),
    wording_version smallint not null,
    language text not null,
    address_digest bytea not null,
    recorded_at timestamptz not null default clock_timestamp(),
    check ((means is not null) = (event in ('given', 'declined', 'withdrawn')))
);
comment on table core.contact_consents is 'Ledger of invitations to contacts and their answers. It proves consent to messages (GDPR, article 7). It also counts invitations, so that a walker cannot pester somebody by removing and adding them again. Rows are never updated. They are deleted three years after their contact was removed, or when the walker is erased.';
comment on column core.contact_consents.consent_id is 'UUIDv7.';
comment on column core.contact_consents.user_id is 'The walker.';
comment on column core.contact_consents.contact_id is 'The contact. There is no foreign key, because the ledger outlives the contact.';
comment on column core.contact_consents.event is 'The event: invited, the contact''s answer (given, declined or withdrawn), or removed if the walker deleted the contact or changed its address.';
comment on column core.contact_consents.means is 'How the contact answered: "link" (through the link in the invitation), "code" (by reading the invitation''s code out to the walker), "reply" (by replying to an SMS) or "account" (from their own account).';
comment on column core.contact_consents.wording_version is 'The version of the statement in core.consent_wordings that the contact was shown.';
comment on column core.contact_consents.language is 'The language in which the statement was shown.';
comment on column core.contact_consents.address_digest is 'SHA-256 of the walker''s id, the channel and the contact''s address. The address itself is deleted with the contact, but the digest still lets us find the records of a person who gives us their address.';
comment on column core.contact_consents.recorded_at is 'When the event happened.';
create index if not exists contact_consents_address on core.contact_consents (user_id, address_digest, recorded_at);
create index if not exists contact_consents_contact on core.contact_consents (contact_id);
create index if not exists contact_consents_removed on core.contact_consents (recorded_at) where event = 'removed';
grant select, insert on core.contact_consents to saferoute_api;
-- Processing an SMS reply needs these privileges.
grant update (state, answered_at, code_digest, code_expires_at, code_tries, blocked_by, ask_again_at, times_asked)
on core.contacts to saferoute_tasks;
grant insert on core.contact_consents to saferoute_tasks;

insert into core.user_data (relation, user_column, erase_order, erase_with, description, secrets) values
('core.contact_links', 'user_id', 40, null, 'Links that your emergency contacts were sent.', '{digest}'),
('core.contacts', 'user_id', 41, 'erase_contacts', 'Your emergency contacts.', '{code_digest}'),
('core.contact_consents', 'user_id', 42, null, 'When your emergency contacts were asked, and what they answered.', '{}')
on conflict (relation) do update set
    user_column = excluded.user_column,
    erase_order = excluded.erase_order,
    erase_with = excluded.erase_with,
    description = excluded.description,
    secrets = excluded.secrets;

insert into core.endpoints (endpoint, class, is_repeatable) values
('add_contact', 'codes', true),
('update_contact', 'codes', false),
('resend_contact_invitation', 'codes', false)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

-- Message templates: one complete text for each template, channel and language. The rows come from languages/.
create table if not exists core.message_templates (
    template text not null check (template ~ '^[a-z_]+$'),
    channel text not null check (channel in ('sms', 'voice', 'email', 'web_push')),
    language text not null check (language ~ '^[a-z]{2,3}$'),
    subject text,
    body text not null,
    primary key (template, channel, language),
    check ((subject is not null) = (channel in ('email', 'web_push')))
);
comment on table core.message_templates is 'Texts of messages. {names} in braces are placeholders, which docs/reference/messages.md lists. "Safe Route" stands for the name in core.branding. You can edit the wording, and reinstalling keeps your changes.';
comment on column core.message_templates.template is 'The template''s name. For an alert, it is alert_ followed by the cause or by a later event, as in alert_sos. A drill''s template also has the prefix drill_. Other messages use the name that is passed to core.enqueue_message.';
comment on column core.message_templates.channel is 'The channel: sms, voice (the spoken text), email or web_push. Webhooks get the web_push text.';
comment on column core.message_templates.language is 'The language, one of those in core.consent_wordings.';
comment on column core.message_templates.subject is 'The subject of an e-mail, or the title of a notification.';
comment on column core.message_templates.body is 'The message, as plain text.';
grant select on core.message_templates to saferoute_api, saferoute_auth, saferoute_tasks;

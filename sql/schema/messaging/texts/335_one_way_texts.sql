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

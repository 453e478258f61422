-- The phrases by which SMS replies are understood. core.reply_meaning applies them. The rows come from languages/.
create table if not exists core.reply_phrases (
    phrase text not null check (phrase <> ''),
    language text not null,
    meaning text not null check (meaning in (
        'yes', 'ok', 'coming', 'home', 'arrived', 'safe', 'no', 'missing', 'cannot', 'delay', 'reason', 'detail',
        'met', 'well', 'filler', 'help', 'harmless', 'own_help', 'plea'
    )),
    sender text not null check (sender in ('anybody', 'contact', 'walker')),
    primary key (phrase, meaning, sender)
);
comment on table core.reply_phrases is 'The known phrases of SMS replies. You can add rows, and reinstalling keeps them. The defaults are model-written, and no native speaker has checked them.';
comment on column core.reply_phrases.phrase is 'The phrase. Case does not matter, and a reply may leave out its accents. {name} stands for the name of the walker who needs help.';
comment on column core.reply_phrases.language is 'The language of the phrase. A reply may mix languages.';
comment on column core.reply_phrases.meaning is 'The kind of phrase. languages/en/replies.toml explains each, except delay, reason, detail, met and well, which have no effect.';
comment on column core.reply_phrases.sender is 'From whom the phrase has that meaning: anybody, a contact, or a walker.';
grant select on core.reply_phrases to saferoute_tasks;

create or replace view core.reply_readings as
select
    r.meaning,
    r.allows::text[] as allows
from (
    values
    ('yes', '{}'),
    ('ok', '{yes}'),
    ('coming', '{yes,ok}'),
    ('arrived', '{yes,ok}'),
    ('home', '{yes,ok,arrived}'),
    ('safe', '{yes,ok}'),
    ('no', '{ok}'),
    ('cannot', '{no,ok}'),
    ('missing', '{no,cannot}')
) as r (meaning, allows);
comment on view core.reply_readings is
'The other sentences that may stand beside a sentence. Any further one, such as "no" beside "home", makes it unclear.';
grant select on core.reply_readings to saferoute_tasks;

create table if not exists core.opt_out_words (
    word text primary key check (word <> ''),
    language text not null
);
comment on table core.opt_out_words is 'The SMS replies, such as STOP, by which a contact withdraws consent.';
comment on column core.opt_out_words.word is 'The whole reply, in lower case.';
comment on column core.opt_out_words.language is 'The language of the word. It applies to contacts of every language.';
grant select on core.opt_out_words to saferoute_tasks;

create table if not exists core.installed_replies (
    language text not null,
    meaning text not null,
    sender text not null,
    phrase text not null,
    primary key (language, meaning, sender, phrase)
);
comment on table core.installed_replies is 'The replies that each language''s file has installed, so that a migration can remove them and keep the operator''s own.';

-- The phrases by which SMS replies are understood. core.reply_meaning applies them. The rows come from languages/.
create table if not exists core.reply_phrases (
    phrase text not null check (phrase <> ''),
    language text not null,
    meaning text not null check (meaning in (
        'yes', 'ok', 'coming', 'home', 'arrived', 'safe', 'no', 'missing', 'cannot', 'delay', 'reason', 'detail',
        'met', 'well', 'filler', 'help', 'harmless', 'own_help'
    )),
    sender text not null check (sender in ('anybody', 'contact', 'walker')),
    primary key (phrase, meaning, sender)
);
comment on table core.reply_phrases is 'The known phrases of SMS replies. You can add rows, and reinstalling keeps them. The defaults are model-written, and no native speaker has checked them.';
comment on column core.reply_phrases.phrase is 'The phrase. Case, accents and punctuation do not matter. {name} stands for the name of the walker who needs help.';
comment on column core.reply_phrases.language is 'The language of the phrase. A reply may mix languages.';
comment on column core.reply_phrases.meaning is 'The kind of phrase. languages/en/replies.toml explains each.';
comment on column core.reply_phrases.sender is 'From whom the phrase has that meaning: anybody, a contact, or a walker.';
grant select on core.reply_phrases to saferoute_tasks;

create or replace view core.reply_readings as
select
    r.rank,
    r.sender,
    r.meaning,
    r.needs::text[] as needs,
    r.allows::text[] as allows
from (
    values
    (1, 'walker', 'no', '{no}', '{ok,coming,delay,reason,detail}'),
    (1, 'contact', 'no', '{no}', '{reason}'),
    (1, 'contact', 'missing', '{missing}', '{no,reason,delay}'),
    (1, 'contact', 'cannot', '{cannot}', '{no,ok,reason,delay}'),
    (2, 'walker', 'coming', '{coming}', '{yes,ok,delay,reason,detail}'),
    (2, 'contact', 'coming', '{coming}', '{yes,ok,delay}'),
    (3, 'anybody', 'yes', '{yes}', '{}'),
    (4, 'anybody', 'ok', '{ok}', '{yes}'),
    (4, 'walker', 'ok', '{ok}', '{yes,detail}'),
    (5, 'walker', 'coming', '{ok,reason}', '{yes,delay,detail}'),
    (5, 'walker', 'coming', '{yes,reason}', '{detail}'),
    (6, 'walker', 'arrived', '{arrived}', '{yes,ok}'),
    (6, 'contact', 'found', '{yes,met}', '{detail}'),
    (6, 'contact', 'found', '{yes,well}', '{detail}'),
    (7, 'walker', 'home', '{home}', '{yes,ok,arrived}'),
    (7, 'contact', 'safe', '{safe}', '{yes,met,well,detail}'), -- Not ok: "sure she's fine" is a guess.
    (7, 'contact', 'safe', '{met,well}', '{yes,detail}')
) as r (rank, sender, meaning, needs, allows);
comment on view core.reply_readings is
'What a reply means, by the kinds of phrase in it. Any other combination, such as "no" with "home", means nothing.';
comment on column core.reply_readings.rank is 'If a reply has several readings, the lowest rank wins.';
comment on column core.reply_readings.needs is 'The kinds of phrase that the reply must have.';
comment on column core.reply_readings.allows is 'The kinds that it may also have, beside fillers.';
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

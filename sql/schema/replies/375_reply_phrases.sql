-- The phrases by which SMS replies are understood. core.reply_meaning applies them. The rows come from languages/.
create table if not exists core.reply_phrases (
    phrase text not null check (phrase <> ''),
    language text not null,
    meaning text not null check (meaning in ('yes', 'filler', 'help', 'harmless', 'home', 'own_help')),
    sender text not null check (sender in ('anybody', 'contact', 'walker')),
    primary key (phrase, meaning, sender)
);
comment on table core.reply_phrases is 'The known phrases of SMS replies. You can add rows, and reinstalling keeps them. The defaults are model-written, and no native speaker has checked them.';
comment on column core.reply_phrases.phrase is 'The phrase. Case, accents and punctuation do not matter. {name} stands for the name of the walker who needs help.';
comment on column core.reply_phrases.language is 'The language of the phrase. A reply may mix languages.';
comment on column core.reply_phrases.meaning is 'yes (agreement), filler (may accompany a yes), help (a cry for help, wherever it stands in a reply) or harmless (contains a word of "help" without being a cry for help). Two more refine these (core.reply_is): home (a yes that ends the walk) and own_help (a cry that can only be for the sender).';
comment on column core.reply_phrases.sender is 'From whom the phrase has that meaning: anybody, a contact, or a walker who was warned.';
grant select on core.reply_phrases to saferoute_tasks;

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

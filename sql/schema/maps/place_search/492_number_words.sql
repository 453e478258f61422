create table if not exists core.number_words (
    word text collate "C" primary key,
    number integer not null,
    is_english_ordinal boolean not null,
    is_ambiguous boolean not null
);
comment on table core.number_words is
'The words for numbers in the names of streets. The file 977_number_words.sql replaces its rows.';
comment on column core.number_words.word is 'The word, normalised for searching by core.plain_words.';
comment on column core.number_words.is_english_ordinal is 'Whether its digits take a suffix, as in "12th".';
comment on column core.number_words.is_ambiguous is
'Whether it is more often an ordinary word, such as "dos" in Portuguese. See core.is_number_here.';
grant select on core.number_words to saferoute_api;

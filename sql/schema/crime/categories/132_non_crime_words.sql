create table if not exists core.non_crime_words (
    words text primary key check (words = lower(btrim(words))),
    is_crime boolean not null default false
);
comment on table core.non_crime_words is 'Keywords of the entries in police logs that are no crimes. They match as those of core.crime_category_words do, but only names that get no category there, or say "non-criminal". Imports leave such rows out.';
comment on column core.non_crime_words.is_crime is 'If this is true, the row is an exception: a name that also has these words is kept.';

-- Insert only missing rows, so that a DBA's edits are kept.
insert into core.non_crime_words (words) values
('accident'),
('alarm burglar'),
('alarm burglary'),
('alarm robbery'),
('ambulance'),
('assist citizen'),
('assist sick'),
('case closure'),
('check welfare'),
('check well being'),
('civil matter'),
('courtesy report'),
('death investigation'),
('death natural'),
('death sudden'),
('death unattended'),
('deceased'),
('found property'),
('found weapon'),
('inflicted self'),
('information only'),
('injured person'),
('inquiry'),
('investigate person'),
('investigate property'),
('lost property'),
('lost weapon'),
('medical'),
('mental health'),
('miscellaneous investigation'),
('missing adult'),
('missing juvenile'),
('missing person'),
('no crime'),
('no offence'),
('no offense'),
('non criminal'),
('overdose'),
('recovered mv'),
('recovered property'),
('recovered vehicle'),
('runaway'),
('service other agency'),
('sick person'),
('suicide'),
('suspicious'),
('towed'),
('unfounded')
on conflict (words) do nothing;

insert into core.non_crime_words (words, is_crime) values
('hit run', true),
('scene', true)
on conflict (words) do nothing;

create table if not exists core.crime_category_names (
    published_name text primary key check (published_name = lower(btrim(published_name))),
    category text not null references core.crime_categories on update cascade on delete cascade
);
comment on table core.crime_category_names is 'Publishers'' names for each category. Any other name is classified with core.crime_category_words.';
comment on column core.crime_category_names.published_name is 'The name, trimmed and in lower case. It also matches names that differ in punctuation, plurals or word order (see core.crime_words).';

-- Insert only missing rows, so that a DBA's edits are kept.
insert into core.crime_categories (category, severity, offence_class, is_street_violence) values
('homicide', 10, 'violence', true),
('sexual offence', 9, 'violence', true),
('human trafficking', 9, 'violence', false),
('armed assault', 8, 'violence', true),
('kidnapping', 8, 'violence', true),
('violence or sexual offence', 7, 'violence', true),
('robbery', 7, 'robbery', true),
('possession of weapons', 6, 'violence', true),
('assault', 5, 'violence', true),
('arson', 5, 'property', false),
('theft from the person', 5, 'robbery', true),
('burglary', 4, 'property', false),
('public order', 4, 'disorder', false),
('criminal damage', 3, 'property', false),
('drugs', 3, 'disorder', false),
('vehicle theft', 3, 'vehicle', false),
('vehicle crime', 3, 'vehicle', false),
('anti-social behaviour', 2, 'disorder', false),
('bicycle theft', 2, 'property', false),
('theft', 2, 'property', false),
('theft from a vehicle', 2, 'vehicle', false),
('other', 2, 'other', false),
('shoplifting', 1, 'property', false)
on conflict (category) do nothing;

insert into core.crime_category_names (published_name, category) values
-- Names used by data.police.uk, including the two that it used before 2013.
('anti-social behaviour', 'anti-social behaviour'),
('bicycle theft', 'bicycle theft'),
('burglary', 'burglary'),
('criminal damage and arson', 'criminal damage'),
('drugs', 'drugs'),
('other crime', 'other'),
('other theft', 'theft'),
('possession of weapons', 'possession of weapons'),
('public disorder and weapons', 'public order'),
('public order', 'public order'),
('robbery', 'robbery'),
('shoplifting', 'shoplifting'),
('theft from the person', 'theft from the person'),
('vehicle crime', 'vehicle crime'),
('violence and sexual offences', 'violence or sexual offence'),
('violent crime', 'violence or sexual offence'),
-- Names used by the Metropolitan Police Department of the District of Columbia.
('arson', 'arson'),
('assault w/dangerous weapon', 'armed assault'),
('homicide', 'homicide'),
('motor vehicle theft', 'vehicle theft'),
('sex abuse', 'sexual offence'),
('theft f/auto', 'theft from a vehicle'),
('theft/other', 'theft'),
-- Milwaukee's name for a theft from a locked vehicle.
('locked vehicle', 'theft from a vehicle'),
-- ADW stands for assault with a deadly weapon, and MVT for motor vehicle theft.
('m.v.t.', 'vehicle theft'),
('adw', 'armed assault'),
-- Names used by Vancouver, New York and Denver for groups of crimes that are mostly assaults.
('offence against a person', 'assault'),
('other-crimes-against-persons', 'assault'),
-- New Zealand's name for rape. As keywords, these would also match a sex offender's violation of registration.
('sexual violation', 'sexual offence'),
-- Offence codes of the FBI's reporting system NIBRS. Only codes that mean nothing else in other publishers' lists are
-- included.
('09a', 'homicide'),
('09b', 'homicide'),
('11a', 'sexual offence'),
('11b', 'sexual offence'),
('11c', 'sexual offence'),
('11d', 'sexual offence'),
('13a', 'armed assault'),
('13b', 'assault'),
('13c', 'public order'),
('23a', 'theft from the person'),
('23b', 'theft from the person'),
('23c', 'shoplifting'),
('23d', 'theft'),
('23e', 'theft'),
('23f', 'theft from a vehicle'),
('23g', 'theft from a vehicle'),
('23h', 'theft'),
('35a', 'drugs'),
('35b', 'drugs'),
('64a', 'human trafficking'),
('64b', 'human trafficking')
on conflict (published_name) do nothing;

select plan(8);

create function pg_temp.category(p_name text) returns text
language sql stable
as $$
select coalesce(c.category, '?') from core.crime_categories_of(array[p_name]) as c
$$;

-- These names are spelled as by the FBI, Chicago, Los Angeles, New York, San Francisco, Seattle, Austin, Denver,
-- Toronto, Canada, the Home Office and Australian states.
select is_empty(
    $$select n.name, c.category, n.category as due
      from (
          values
          ('Murder and Nonnegligent Manslaughter', 'homicide'),
          ('MURDER & NON-NEGL. MANSLAUGHTER', 'homicide'),
          ('CRIMINAL HOMICIDE', 'homicide'),
          ('FIRST DEGREE MURDER', 'homicide'),
          ('Manslaughter (a)', 'homicide'),
          ('murder', 'homicide'),
          ('09A', 'homicide'),
          ('AWDW - KNIFE', 'armed assault'),
          ('AWDW - FIREARM', 'armed assault'),
          ('ADW', 'armed assault'),
          ('BATT W/INJ', 'assault'),
          ('ASLT4', 'assault'),
          ('DASLT5', 'assault'),
          ('ROBPAG', 'robbery'),
          ('SHOOT AT OCCUPIED HOUSE', 'armed assault'),
          ('Forcible Rape', 'sexual offence'),
          ('RAPE, FORCIBLE', 'sexual offence'),
          ('RAPE-STRONGARM', 'sexual offence'),
          ('Rape of a female aged 16 or over', 'sexual offence'),
          ('CRIM SEXUAL ASSAULT', 'sexual offence'),
          ('SEX CRIMES', 'sexual offence'),
          ('Sexual Battery', 'sexual offence'),
          ('BATTERY WITH SEXUAL CONTACT', 'sexual offence'),
          ('Sexual assault, level 2, weapon or bodily harm', 'sexual offence'),
          ('Indecent assault, act of indecency and other sexual offences', 'sexual offence'),
          ('Aggravated Assault', 'armed assault'),
          ('13A', 'armed assault'),
          ('ASSAULT WITH DEADLY WEAPON, AGGRAVATED ASSAULT', 'armed assault'),
          ('ASSLT-AGG-BODYFORCE', 'armed assault'),
          ('AGG ASLT STRANGLE/SUFFOCATE', 'armed assault'),
          ('FELONY ASSAULT', 'armed assault'),
          ('Assault, level 3, aggravated', 'armed assault'),
          ('Wounding with intent to do grievous bodily harm', 'armed assault'),
          ('Assault with intent to cause serious harm', 'armed assault'),
          ('Attempted murder', 'armed assault'),
          ('Stabbing', 'armed assault'),
          ('SHOOTING', 'armed assault'),
          ('KIDNAPPING & RELATED OFFENSES', 'kidnapping'),
          ('Abduction and kidnapping', 'kidnapping'),
          ('FALSE IMPRISONMENT', 'kidnapping'),
          ('Carjacking', 'robbery'),
          ('AGGRAVATED VEHICULAR HIJACKING', 'robbery'),
          ('Robbery - Vehicle Jacking', 'robbery'),
          ('AGG ROBBERY/DEADLY WEAPON', 'robbery'),
          ('Robbery To Steal Firearm', 'robbery'),
          ('BATTERY - SIMPLE ASSAULT', 'assault'),
          ('ASSAULT 3 & RELATED OFFENSES', 'assault'),
          ('Assault occasioning actual bodily harm', 'assault'),
          ('WEAPONS VIOLATION', 'possession of weapons'),
          ('LARCENY FROM AUTO', 'theft from a vehicle'),
          ('GRAND LARCENY OF MOTOR VEHICLE', 'vehicle theft'),
          ('Steal from person', 'theft from the person')
      ) as n (name, category)
      cross join lateral core.crime_categories_of(array[n.name]) as c
      where c.category is distinct from n.category$$,
    'each publisher''s usual crime names get the right category'
);
select is_empty(
    $$select c.* from core.crime_categories_of(array[
          'ASSAULT - AGGRAVATED', 'Assault, Aggravated', 'AGG ASSAULT', 'Agg. Assault', 'assault (aggravated)', 'aggravated_assault',
          '  Aggravated   Assaults ', E'AGGRAVATED\u00a0ASSAULT', 'AGG ASLT'
      ]) as c
      where c.category is distinct from 'armed assault'$$,
    'word order, abbreviation, case and punctuation do not change the category'
);
select is_empty(
    $$select n.name, c.category, n.category as due
      from (
          values
          ('Non-aggravated assault', 'assault'),
          ('ASSLT-NONAGG', 'assault'),
          ('Racially or religiously aggravated assault with injury', 'assault'),
          ('CRIMINAL THREATS - NO WEAPON DISPLAYED', 'public order'),
          ('Threats to kill', 'public order'),
          ('Criminal Damage excluding Arson', 'criminal damage'),
          ('Justifiable Homicide', 'other'),
          ('HOMICIDE-NEGLIGENT-VEHICLE', 'other'),
          ('Murder accessory, conspiracy', 'other'),
          ('Drug investigation', null),
          ('Grape', null),
          ('SEX OFFENDER REGISTRANT OUT OF COMPLIANCE', null),
          ('Therapist', null),
          ('', null),
          ('?', null)
      ) as n (name, category)
      cross join lateral core.crime_categories_of(array[n.name]) as c
      where c.category is distinct from n.category$$,
    'a misleading word in a name does not turn a harmless incident into a crime, or a minor crime into a serious one'
);

insert into core.crime_category_names (published_name, category) values
('loitering - with intent', 'public order'), ('agg. assault', 'assault'), ('murder!', 'drugs');
select is(pg_temp.category('With Intent: LOITERING'), 'public order', 'a name that a DBA has added matches all its spellings');
select is(pg_temp.category('Agg. Assault'), 'assault', 'a name that a DBA has added takes precedence over the keyword rules');
select is(pg_temp.category('Murder'), 'drugs', 'a name that a DBA has added takes precedence even if its category is wrong');
insert into core.crime_category_words (words, category) values ('grape', 'theft');
select is(pg_temp.category('Grapes (red)'), 'theft', 'a word that a DBA has added matches its plural in a longer name');
delete from core.crime_categories
where category = 'drugs';
select is(pg_temp.category('Murder'), 'homicide', 'deleting a category deletes its names');

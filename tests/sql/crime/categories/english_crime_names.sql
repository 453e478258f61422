-- Police forces outside Britain and North America have their own English names for violence.
select plan(3);

select is_empty(
    $$select n.name, c.category, n.category as due
      from (
          values
          ('CASES OF HURT', 'assault'),
          ('Voluntarily causing grievous hurt', 'armed assault'),
          ('DACOITY', 'robbery'),
          ('Dacoity with murder', 'homicide'),
          ('POCSO', 'sexual offence'),
          ('INSULTING MODESTY OF WOMEN (EVE TEASING)', 'sexual offence'),
          ('ASSAULT OR USE OF CRIMINAL FORCE TO DISROBE WOMAN', 'sexual offence'),
          ('CRUELTY BY HUSBAND', 'assault'),
          ('DOWRY DEATHS', 'homicide'),
          ('Wrongful confinement', 'kidnapping'),
          ('Outrage of Modesty', 'sexual offence'),
          ('Snatch theft', 'theft from the person'),
          ('Defilement', 'sexual offence'),
          ('Carnal abuse', 'sexual offence'),
          ('Acts of Lasciviousness', 'sexual offence'),
          ('PHYSICAL INJURIES', 'assault'),
          ('Frustrated murder', 'armed assault'),
          ('Unlawful sexual connection', 'sexual offence'),
          ('Deprivation of liberty', 'kidnapping'),
          ('Making preparation for dacoity', 'other'),
          ('Grievous hurt by rash driving', 'other'),
          ('Reckless imprudence resulting in physical injuries', 'other'),
          ('CRASH, NOBODY HURT', 'other'),
          ('Road accident - hurt', null),
          ('Cruelty to animals', null)
      ) as n (name, category)
      cross join lateral core.crime_categories_of(array[n.name]) as c
      where c.category is distinct from n.category$$,
    'these names are known as violence, and accidents are not'
);

select is_empty(
    $$select * from core.crime_categories_of(array[
          'MV THEFT', 'M/V Theft', 'M.V. THEFT', 'THEFT-MV', 'Theft of MV', 'Stolen M/V', 'MVTHEFT', 'MVT', 'M.V.T.',
          'MotorVehicleTheft', 'AUTOTHEFT', 'UUMV'
      ]) where category is distinct from 'vehicle theft'$$,
    'the usual spellings of motor vehicle theft are known'
);
select is_empty(
    $$select * from core.crime_categories_of(array[
          'Theft from MV', 'THEFT FRM M/V', 'THEFT F/MV', 'MV Burglary', 'Theft of MV parts', 'THEFT MV PLATES'
      ]) where category is distinct from 'theft from a vehicle'$$,
    'a theft from a motor vehicle is not a theft of it'
);

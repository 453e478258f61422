-- Only a name whose place is no secret is shown exactly. The examples are model-labelled.
select plan(12);

create function pg_temp.public_among(p_names text[]) returns setof text language sql as $$
select n from unnest(p_names) as n where core.is_public_crime(n)
$$;

select is_empty(
    $$select pg_temp.public_among('{Domestic violence, Domestic abuse, DOMESTIC BATTERY SIMPLE, Child abuse,
        Cruelty to children, Stalking, Violation of protection order, INTIMATE PARTNER - SIMPLE ASSAULT,
        Assault on a minor, Burglary in a dwelling, BURGLARY-RESIDENCE, BURG RES, Home invasion, Housebreaking,
        Theft by ex-boyfriend, Assault D.V., Criminal damage (DV), Infanticide, Dowry death, Harassment, Rape,
        VIOLENCIA FAMILIAR, Violencia de género, Lesiones a la pareja, Maltrato infantil, Acoso, Feminicidio,
        ROBO A CASA HABITACION SIN VIOLENCIA, Allanamiento de morada,
        Violência doméstica, Lesão corporal - Lei Maria da Penha, Maus-tratos, Perseguição, Furto em residência,
        Violences conjugales, Coups sur mineur, Harcèlement, Cambriolages de logement, Vol par conjoint,
        Häusliche Gewalt, Kindesmisshandlung, Nachstellung, Wohnungseinbruchdiebstahl, Tageswohnungseinbruch,
        Raubüberfälle in Wohnungen, Körperverletzung durch Ehepartner, Hausfriedensbruch,
        घरेलू हिंसा, दहेज हत्या, पति द्वारा मारपीट, बाल शोषण, पीछा करना, घर में चोरी, गृहभेदन}')$$,
    'a name that speaks of a home, a partner, a child or stalking is private'
);
select is_empty(
    $$select pg_temp.public_among('{Theft from mother, Theft by stepson, Theft by carer, Robbery of a schoolgirl,
        Hurto a su madre, Furto contra o pai, Roubo a menina, Vol par ascendant, Vol au préjudice du père,
        Diebstahl zum Nachteil der Mutter, Raub an Mädchen, भाई द्वारा चोरी, लड़की से लूट}')$$,
    'a theft or a robbery is private too if its name has a relative or a child as the victim or the offender'
);
select is_empty(
    $$select pg_temp.public_among('{"", Other crime, Incident, Person, IPC 498A, Mishandeling, VIF, Assault FMV,
        Battery 243(e), Assault by roommate, Lesiones al hijastro, Körperverletzung zum Nachteil der Mutter}')$$,
    'so is an unknown name, and violence with a word that we do not know'
);
select is_empty(
    $$select pg_temp.public_among('{Burglary FAM VIOL, Robbery/DomViol, Theft by stepfather, Hurto a expareja,
        Roubo (Lei 11.340), Vol avec viol, BURG RESD, Theft by in-law, Theft by related person, Robbery under 5,
        Drugs given to pupil, Weapon - order violation, Theft 家庭, Diebstahl durch Schwager}')$$,
    'one word that we do not know makes any kind of crime private'
);
select is_empty(
    $$select pg_temp.public_among('{Baccha chori, Street, Other, Property crime, Violence, Violation of order}')$$,
    'the name itself must say which offence it was, whatever category an operator gives it'
);

create temporary table public_names (names text[]);
insert into public_names values (
    '{Robbery, ROBBERY - STREET, Assault, COMMON ASSAULT, AGG. ASSAULT, ASSAULT W/DANGEROUS WEAPON, Homicide, Shooting,
    Assault 2nd degree, Assault on police officer, Burglary, BURGLARY-NONRES, Theft from auto, THEFT $500 AND UNDER,
    Shoplifting, Criminal damage and arson, Vandalism, Public order, Disorderly conduct, Anti-social behaviour, Fraud,
    Drugs, Possession of weapons, 13B, ROBO A TRANSEUNTE EN VIA PUBLICA CON VIOLENCIA, LESIONES INTENCIONALES,
    Homicidio doloso, DAÑO EN PROPIEDAD AJENA, Roubo de veículo, Lesão corporal dolosa, Vol à la tire, Voies de fait,
    Coups et blessures volontaires, Straßenraub, Fahrraddiebstahl, Gefährliche und schwere Körperverletzung,
    Sachbeschädigung, लूट, वाहन चोरी, मारपीट, हत्या का प्रयास,
    LARCENY-NON VEHICLE, ROBBERY - CARJACKING, THEFT F/AUTO, MOTOR VEHICLE THEFT, Vehicle crime, Theft from the person,
    Pocket-picking, Purse-snatching, Theft of Motor Vehicle Parts or Accessories, Drug/Narcotic Violations,
    Weapon Law Violations, Burglary/Breaking & Entering, PETIT LARCENY, Theft Over $5000, Stolen Property Offenses,
    ROBO DE VEHICULO DE SERVICIO PARTICULAR SIN VIOLENCIA, Furto de celular, Tráfico de drogas,
    Vol dans / sur véhicule à moteur, Diebstahl an/aus Kfz, Taschendiebstahl}'
);
select set_eq(
    'select pg_temp.public_among(names) from public_names', 'select unnest(names) from public_names',
    'ordinary crimes are public'
);

insert into core.public_crime_names values ('Assault');
create function pg_temp.level(p_name text) returns text language sql as $$
select coalesce((select l.level from core.precision_level('police/north', 'assault', p_name) as l), 'exact')
$$;
create temporary view levels as select pg_temp.level('Assault') || ' ' || pg_temp.level('Domestic assault') as shown;

select is(shown, 'exact street', 'without a rule, the name decides') from levels;
insert into core.crime_precision values ('police', '*', 'exact');
select is(shown, 'exact street', 'a rule for a whole source lifts the default no more than that for rape') from levels;
update core.crime_precision set level = 'area'
where source = 'police';
select is(shown, 'area area', 'a coarser rule holds for all names') from levels;
insert into core.crime_precision values ('*', 'assault', 'exact');
select is(shown, 'area area', 'the coarser of two rules still wins') from levels;
delete from core.crime_precision
where source = 'police';
select is(shown, 'exact exact', 'a rule that names the category can show it exactly') from levels;
insert into core.crime_precision values ('police', 'assault', 'hidden');
select is(shown, 'hidden hidden', 'or hide it') from levels;

-- Victims of trafficking have the protection of victims of sexual offences.
select plan(6);

select is_empty(
    $$select * from core.crime_categories_of(array[
        'HUMAN TRAFFICKING', 'Human Trafficking (A), Commercial Sex Acts', 'HUMAN TRAFFICKING - INVOLUNTARY SERVITUDE', '64A', '64B',
        'Commercial Sex Acts', 'Involuntary servitude', 'SEX TRAFFICKING', 'Labor trafficking', 'Trafficking in persons', 'HUMAN TRAFF',
        'Trafficking of children', 'Trafficking of a minor', 'Modern slavery', 'Trafficking for sexual exploitation', 'Forced labour',
        'COMPELLING PROSTITUTION', 'Human trafficking / aggravated assault', 'Human trafficking investigation',
        'Immoral Traffic (Prevention) Act', 'Trata de personas', 'Trata de seres humanos', 'Tráfico de menores', 'Tráfico de pessoas',
        'Redução a condição análoga à de escravo', 'Traite des êtres humains', 'Traite de personnes', 'Menschenhandel',
        'Förderung des Menschenhandels', 'Zwangsprostitution', 'मानव तस्करी', 'Mensenhandel', 'Tratta di persone'
    ]) where category is distinct from 'human trafficking'$$,
    'trafficking is recognised in each of our languages'
);
select is_empty(
    $$select * from core.crime_categories_of(array[
        'Drug trafficking', 'Trafficking in controlled drugs', 'Weapons trafficking', 'Trafficking in stolen property', 'Prostitution',
        'Drug trafficking to a minor', 'Minor traffic violation', 'Traffic accident, person injured', 'Tráfico de drogas',
        'Accidente de tráfico con personas heridas', 'Tráfico de drogas a menores', 'Trafic de stupéfiants', 'Commercial burglary'
    ]) where category = 'human trafficking'$$,
    'trafficking in goods and road traffic are something else'
);

create function pg_temp.shown(p_category text, p_source text default 'police') returns text language sql as $$
select core.shown_crime(p_source, p_category, p_category, st_point(-77.06043, 38.87031, 4326), '2016-01-20 22:17Z', 'exact', 'UTC')::text
$$;
select is(pg_temp.shown('human trafficking'), pg_temp.shown('sexual offence'), 'it is coarsened like a sexual offence');
insert into core.crime_precision values ('police', 'sexual offence', 'hidden'), ('*', 'human trafficking', 'area');
select matches(pg_temp.shown('human trafficking'), '^\(t,', 'a rule that hides sexual offences hides it too');
select matches(pg_temp.shown('human trafficking', 'sheriff'), 'month', 'it can have a stricter rule of its own');
select matches(pg_temp.shown('sexual offence', 'sheriff'), 'day', 'which leaves sexual offences alone');

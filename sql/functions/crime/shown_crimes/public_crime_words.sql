create or replace function core.public_crime_words() returns text[]
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- A word that core.crime_words translates needs only its English form. Negations are joined to their word, as there.
select core.crime_words(
    -- Offences
    'abh adw affray armed arson assault attack awdw battery behaviour behavior bribery burglary cheating conduct '
    'counterfeit counterfeiting damage deceptive destruction disorder disorderly disturbance disturbing drug '
    'embezzlement fight fighting forgery fraud gambling gbh graffiti gunshot homicide liquor manslaughter mischief '
    'murder riot rioting robbery shooting shot stabbing theft vandalism violence violent wounding '
    -- Degrees, means and harm
    '1st 2nd 3rd 4th first second third fourth degree deg class felony felonious misdemeanor misdemeanour misd i ii '
    'iii iv 1 2 3 4 5 09a 09b 13a 13b actual aggravated attempted bodily cause causing common criminal culposo '
    'dangerous deadly fatal fear feet fist gross grievous hand harm hurt injury injuries instrument intent intentional '
    'malicious negligence negligent object petty physical reckless related serious simple small unlawful weapon '
    'cutting noinjury noweapon nonaggravated nonfatal nonnegligent withoutinjury withoutweapon '
    'nondomestic nonfamily nonres nonresidential '
    -- Public places, people on duty, and things
    'bank bar building bus business card check cheque city commercial credit law officer order park peace pedestrian '
    'person police practice property pub public shop station store stranger street traffic train transit vehicle '
    -- Words that join the others. "V" is missing on purpose, because it stands for violence in "D.V.".
    'against at by crime in offence on other to violation with b c d e f l o w x y '
    -- Spanish and Portuguese
    'ajena alheia blanca branca bien calle com con contra corporal da de del delito do dolosa doloso el em en fisica '
    'fogo fuego grave integridade intencional intencionales la leve negocio ofensa orden ordem patrimonio personales '
    'por propiedad publica publico qualificado calificado rua simples sinviolencia semviolencia un una uma via fato '
    -- French
    'armee au avec blanche destruction du des et fait feu le les ordre physique publique rue sansarme sur une voie '
    'volontaire '
    -- German
    'auf der die einfache gegen leichte mit oder offentlichen oeffentlichen ohnewaffe platzen schlagerei strasse '
    'strassen und vorsatzliche vorsaetzliche wegen '
    -- Hindi
    'और का की के को पर में से जानलेवा सडक साधारण सार्वजनिक स्थान नुकसान'
)
$$;

comment on function core.public_crime_words() is
'Returns the words of crime names that say nothing about a victim''s private life, in the form of core.crime_words. '
'They are model-labelled.';

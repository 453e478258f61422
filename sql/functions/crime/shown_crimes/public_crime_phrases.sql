create or replace function core.public_crime_phrases() returns jsonb
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- Words that are joined by + are harmless only together. A word that core.crime_words translates needs only its
-- English form. Negations are joined to their word, as there.
select jsonb_agg(jsonb_build_object('words', core.crime_words(p.phrase), 'is_offence', l.is_offence))
from (values
    (
        -- Violence, damage and disorder
        'abh adw affray arson assault attack awdw battery criminal+damage damage+malicious damage+property '
        'destruction+property disorder disorderly disturbance disturbing+peace fight fighting gbh graffiti gunshot '
        'homicide manslaughter mischief murder riot rioting shooting shot stabbing vandalism wounding anti+social '
        'antisocial asb public+order public+peace bodily+harm violence+injury violence+withoutinjury hurt 09a 09b '
        '13a 13b '
        -- Theft, drugs, weapons and fraud
        'break+enter breaking+entering b+e burglary carjacking carprowl hijacking hold+up holdup mugging mvt '
        'pickpocket picking+pocket prowl+vehicle robbery shoplifting snatch snatching theft vehicle+crime '
        'interference+vehicle locked+vehicle unauthorized+use+vehicle unauthorised+use+vehicle uumv dacoity 23a 23b '
        '23c 23d 23e 23f 23g 23h controlled+substance drug weapon 35a 35b bribery cheating counterfeit '
        'counterfeiting deceptive embezzlement forgery fraud gambling liquor '
        -- Offences that core.crime_words does not translate
        'robo orden+publico ordem+publica ofensa+integridade vias+fato voies+fait violences+volontaires '
        'violences+physiques violencia+fisica ',
        true
    ),
    (
        -- Degrees, means and harm
        '1st 2nd 3rd 4th first second third fourth degree deg class felony felonious misdemeanor misdemeanour misd i '
        'ii iii iv 1 2 3 4 5 actual aggravated armed attempted behaviour behavior bodily cause causing common '
        'conduct criminal culposo cutting damage dangerous deadly destruction entry fatal fear feet fist force '
        'forced forcible grand gross grievous hand harm injury injuries instrument intent intentional malicious '
        'negligence negligent object petit petty physical reckless serious simple small strong+arm strongarm unarmed '
        'unlawful violence violent noforce noinjury noweapon nonaggravated nonfatal nonnegligent nonvehicle '
        'withoutinjury withoutweapon nondomestic nonfamily nonres nonresidence nonresidential '
        -- Public places and people on duty
        'alley atm bank bar building bus business city commercial construction+site gas+station highway lot market '
        'office officer park parking pedestrian person police pub public restaurant retail shop station store '
        'stranger street taxi traffic train transit '
        -- These words name things that were taken, carried or sold.
        'accessory accessories bag bicycle card cargo cash cell+phone chain check cheque coin+operated credit cycle '
        'dollar dollar+over dollar+under theft+over equipment fuel good handbag license+plate licence+plate luggage '
        'machine metal mobile motor paraphernalia part pedal phone plate practice property purse tool vehicle wallet '
        'carrying concealed dealing delivery discharge distribution fired illegal manufacture possession receiving '
        'sale supply drug+trafficking weapon+trafficking '
        -- These words could also mean a relative, or a broken order of protection.
        'drug+law liquor+law weapon+law law+enforcement drug+related weapon+related drug+violation liquor+violation '
        'weapon+violation '
        -- Words that join the others. "V" is missing on purpose, because it stands for violence in "D.V.".
        'against all at by crime from in into offence on other to with b c d e f l o w x y '
        -- Spanish and Portuguese
        'ajena alheia armada banco bien blanca branca calificado calle carga celular com comercial comercio con '
        'contra corporal da de del delito do dolosa doloso el em en estabelecimento fisica fogo fuego fuerza grave '
        'intencional intencionales interior intimidacion la leve mano metro negocio onibus patrimonio personales por '
        'porte portacion posesion posse propiedad publica publico qualificado rua servicio+particular simples '
        'sinviolencia semviolencia sorpresa tienda trafico+droga transporte un una uma via '
        -- French
        'armee au avec blanche commerce dans des du et feu le les main+armee moteur physique publique qualifie '
        'roulotte rue sansarme sansviolence sur tire trafic+drogue une voie volontaire '
        -- German
        'auf aus besonders der die einfache einfacher fall gegen handtaschen leichte mit oder offentlichen '
        'oeffentlichen ohnewaffe platzen schlagerei strasse strassen und von vorsatzliche vorsaetzliche wegen delikt '
        'delikte '
        -- Hindi
        'और का की के को पर में से जानलेवा सडक साधारण सार्वजनिक स्थान नुकसान मोबाइल दुकान चेन पदार्थ ',
        false
    )
) as l (phrases, is_offence)
cross join string_to_table(btrim(l.phrases), ' ') as p (phrase)
$$;

comment on function core.public_crime_phrases() is
'Returns the phrases of crime names that say nothing about a victim''s private life, in the form of core.crime_words. '
'They name an offence, or only qualify one. They are model-labelled. The result is one value, so that PostgreSQL '
'computes it once for a session and not for each name.';

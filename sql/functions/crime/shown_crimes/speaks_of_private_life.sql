create or replace function core.speaks_of_private_life(p_name text) returns boolean
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- The patterns read the name as written, because core.crime_words turns "feminicidio" into plain "homicide". Each
-- group has the beginnings of words in English, Spanish and Portuguese, French, and German, and then Hindi words.
select core.plain_crime_name(core.spaced_words(p_name)) ~ any(array[
    -- A home
    '(?x) \m( home | hous(e|ing) | dwell | res\M | resid | rsd | apartment | apt\M | flats?\M | condo | bedroom
        | [a-z]{0,2}habit | occupied | domest | dom\M | shelter | refuge
        | casas?\M | hogar | domicil | vivienda | morad | allanamiento | apartamento | departamento | piso | lar\M
        | maison | logement | appartement | foyer
        | haus | haeus | heim | [a-z]*wohn )
    | घर | गृह | मकान | आवास | निवास | फ्लैट',
    -- A partner or a relative
    '(?x) \m( partner | spous | wife | husband | (boy|girl)friend | dating | intimate | marital | ex\M | famil | fam\M
        | relative | parent | elder | caregiver | dowry | hono(u)?r | d\W?v\M | f\W?v\M | ipv\M
        | (grand|step)?(mother|father|daughter|sons?\M) | brother | sister | sibling | carer | roommate
        | pareja | conyug | espos[ao] | marido | novi[ao] | genero | machis | intrafamil | vif\M | fem(in)?icid
        | parricid | companheir | parceir | namorad | conjug | penha | idos[ao] | ancian
        | [mp]adres?\M | hij[oa] | herman[oa] | abuel | maes?\M | pai\M | filh[oa] | irmao?s?\M
        | conjoint | epou[sx] | compagn | concubin | (a|de)scendant | ([mp]ere|frere|soeur)s?\M | fils\M
        | ehe | [a-z]+(partner|familie) | beziehung | angehoe?rig
        | (gross|stief)?(mutter|vater|eltern|sohn|tochter) | bruder | schwester )
    | पति | पत्नी | साथी | दहेज | परिवार | पारिवारिक | ससुराल | माता | पिता | भाई | बहन | बेट[ाीे]',
    -- A child
    '(?x) \m( child | chld | kids?\M | minors?\M | juv | infan | baby | youth | underage | teen
        | (school)?(boy|girl)s?\M
        | menor | nin[oa]s?\M | crianca | adolesc | vulnera | menin[oa]
        | enfan | mineur | fille | garcon
        | kind(er|es|s|\M) | minderjae?hrig | jugend | schutzbefohl | mae?dchen )
    | बच्च | बाल | शिशु | किशोर | लडक',
    -- Stalking, abuse, sexual offences, and the orders that protect a victim
    '(?x) stalk | \m( harr?ass | abus[eo] | cruel | neglect | protecti | restraining | sex | voyeur
        | raped?\M | molest | incest | estupro | vergewalt
        | acos[oa] | acech | hostig | maltrat | persegui | assedio | maus\W+tratos | protetiva | proteccion
        | harcel | maltrait | traque
        | nachstell | misshandl | gewaltschutz )
    | पीछा | स्टॉकिंग | उत्पीडन | क्रूरता | यौन | बलात्कार'
])
$$;

comment on function core.speaks_of_private_life(text) is
'Returns whether the name or another field of a crime mentions a home, a partner, a child or stalking. The words are '
'model-labelled.';

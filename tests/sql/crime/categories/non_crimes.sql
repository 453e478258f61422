-- What is no crime is recognised in all six languages, by its name or by its status. The examples are model-labelled.
select plan(6);

create temporary table examples as select
    '{Suicide attempt, SUICIDE - FIREARM, Suicide threat, Missing person, Lost property, Traffic accident,
    Vehicle collision, Traffic crash, False alarm, Dog bite, Animal bite, Choque de vehículos, Mordedura de perro,
    Colisão, Morsure de chien, Hundebiss, कुत्ते का काटना, Robbery alarm, Robbery - unfounded, Found weapon,
    Accident avec blessures, Shooting accident, Self inflicted stabbing, Death investigation,
    TENTATIVA DE SUICIDIO, PERSONA EN CRISIS DE SALUD MENTAL, EXTRAVIO DE DOCUMENTOS, ACCIDENTE DE TRANSITO,
    MUERTE NATURAL, Persona desaparecida, Sobredosis de drogas, HECHO NO DELICTIVO, Suicidio por arma de fuego,
    Pérdida de documentos, Vehículo recuperado, Falsa alarma, Objetos perdidos,
    Tentativa de suicídio, Morte natural, Desaparecimento de pessoa, Acidente de trânsito, Perda de documento,
    Não criminal, Crise de saúde mental,
    Tentative de suicide, Personne disparue, Accident de la route, Mort naturelle, Objets trouvés, Surdose,
    Perte de documents, Crise de santé mentale, Fausse alarme,
    Suizidversuch, Selbstmordversuch, Selbsttötung, Vermisste Person, Verkehrsunfall, Arbeitsunfall, Fundsache,
    Natürlicher Tod, Fehlalarm, Verlust von Dokumenten, Überdosis,
    आत्महत्या का प्रयास, गुमशुदा व्यक्ति, सड़क दुर्घटना, प्राकृतिक मृत्यु, खोया सामान, मानसिक स्वास्थ्य संकट}'::text[] as others,
    '{Murder-suicide, Murder/suicide with firearm, Abetment of suicide, Hit and run accident, Traffic violation,
    DUI crash, Collision - fail to stop, Hit and run collision, Assault after traffic accident,
    Theft of lost property, Inducción al suicidio, Desaparición forzada, Accidente con fuga,
    Homicidio culposo en accidente de tránsito, Robo de documentos, Robo de objetos, PERDIDA DE LA VIDA POR OTRAS CAUSAS,
    Lesão corporal culposa por acidente de trânsito, Induzimento ao suicídio, Apropriação de objeto achado,
    Accident avec délit de fuite, Provocation au suicide, Verkehrsunfallflucht, Verkehrsunfall mit Fahrerflucht,
    Fahrlässige Tötung, Fundunterschlagung, आत्महत्या के लिए उकसाना, हत्या, Something unheard of}'::text[] as crimes;

select set_eq(
    'select core.non_crimes(others) from examples', 'select unnest(others) from examples',
    'events that are no crimes are recognised'
);
select is_empty('select core.non_crimes(crimes) from examples', 'crimes with similar names are kept');

create temporary table violent (name, category) as values
('Homicide - death investigation', 'homicide'),
('Robbery after traffic accident', 'robbery'),
('Shooting - death investigation', 'armed assault'),
('Rape / overdose', 'sexual offence'),
('Assault, weapon found', 'armed assault'),
('Agression après un accident', 'assault'),
('Person found with knife', 'possession of weapons'),
('Persona encontrada con arma', 'possession of weapons');
select set_eq(
    'select * from core.crime_categories_of(array(select name from violent))', 'table violent',
    'violence keeps its category beside words about an accident, a find or an investigation'
);

select is_empty(
    $$select s from unnest('{Unfounded, UNFOUNDED, Closed - Unfounded, Unfounded (false or baseless), No crime,
        No-crimed, CASE_UNFOUNDED, Infundada, Sin fundamento, Denuncia falsa, Improcedente, Fato atípico, Non fondé,
        Plainte non fondée, Absence d’infraction, Unbegründet, Keine Straftat, निराधार, झूठी शिकायत}'::text[]) as s
    where not core.says_unfounded(s)$$,
    'a status can say that the report was unfounded'
);
select is_empty(
    $$select s from unnest('{Open, Closed, Cleared by arrest, Exceptionally cleared, Inactive, Founded, Not unfounded,
        Possibly unfounded, Unable to prosecute suspect, Investigation complete; no suspect identified,
        No further action, Unfinished, Cerrado, Archivado, Fundada, Arquivado, Procedente, Classé sans suite, Fondé,
        Eingestellt, Begründet, Nicht unbegründet, बंद, निराधार नहीं, ""}'::text[]) as s
    where core.says_unfounded(s)$$,
    'a case that is merely closed is not unfounded'
);

insert into core.crime_staging (line_number, fields) values
(1, '{Closed, N, Unfounded Road}'), (2, '{Unfounded, N, High Street}'), (3, '{Open, Y, High Street}');
select set_eq(
    $$select core.unfounded_rows(
        jsonb_populate_record(null::core.crime_loads, '{"header": ["CaseStatus", "Unfounded", "Street"]}')
    )$$,
    array[2, 3]::bigint[],
    'only columns about the outcome are read'
);

-- Names of crimes in the platform's other five languages.
select plan(2);

create temporary table expected (category text, names text[]);
insert into expected values
('homicide', '{HOMICIDIO POR ARMA DE FUEGO, Feminicidio, Homicídio doloso, LATROCÍNIO, Lesão corporal seguida de morte, Meurtre,
    Infractions entrainant la mort, Mord und Totschlag, Tötungsdelikte, हत्या}'),
('sexual offence', '{VIOLACION, Violación equiparada, Violación de menor, Abuso sexual, Agresión sexual, Estupro de vulnerável, Violação,
    Viols, Viol sur mineur, Agressions sexuelles, Violences sexuelles, Vergewaltigung, Sexuelle Nötigung, Sexualdelikte, बलात्कार, छेड़छाड़}'),
('armed assault', '{LESIONES INTENCIONALES POR ARMA BLANCA, TENTATIVA DE HOMICIDIO, Lesão corporal grave, Tentative de meurtre,
    Gefährliche und schwere Körperverletzung, Messerangriff, Mordversuch, हत्या का प्रयास}'),
('kidnapping', '{Secuestro, Sequestro, Enlèvement, Freiheitsberaubung, Erpresserischer Menschenraub, अपहरण}'),
('robbery', '{ROBO A TRANSEUNTE EN VIA PUBLICA CON VIOLENCIA, ROBO A NEGOCIO C/V, Robo, Roubo de veículo, Vols qualifiés,
    Vols violents sans arme, Vols avec armes, Vol à main armée, Straßenraub, Raubüberfall, Räuberischer Diebstahl, लूट, डकैती}'),
('assault', '{Lesiones dolosas, VIOLENCIA FAMILIAR, Lesão corporal dolosa, Coups et blessures volontaires, Voies de fait,
    Vorsätzliche einfache Körperverletzung, KOERPERVERLETZUNG, मारपीट}'),
('theft from the person', '{ROBO A TRANSEUNTE SIN VIOLENCIA, ROBO A PASAJERO A BORDO DEL METRO S/V, Vols sans violence contre des personnes,
    Vol à la tire, Taschendiebstahl, झपटमारी}'),
('burglary', '{ROBO A CASA HABITACION SIN VIOLENCIA, Cambriolages de logement, Introduction, Wohnungseinbruchdiebstahl, सेंधमारी}'),
('vehicle theft', '{ROBO DE VEHICULO SIN VIOLENCIA, Furto de veículo, Vol de véhicule à moteur, Diebstahl von Kraftwagen, वाहन चोरी}'),
('theft from a vehicle', '{ROBO DE ACCESORIOS DE AUTO, Furto no interior de veículo, Vol dans / sur véhicule à moteur, Diebstahl an/aus Kfz}'),
('bicycle theft', '{Robo de bicicleta, Vol de vélo, Fahrraddiebstahl}'),
('theft', '{ROBO DE OBJETOS, Hurto, Furto qualificado, Vol simple, Diebstahl, चोरी, ＴＨＥＦＴ}'),
('criminal damage', '{DAÑO EN PROPIEDAD AJENA, Méfait, Sachbeschädigung}'),
('drugs', '{Narcomenudeo, Tráfico de drogas, Trafic de stupéfiants, Rauschgiftdelikte}'),
('public order', '{AMENAZAS, Ameaça, Menaces de mort, Bedrohung, दंगा}'),
('other', '{FRAUDE, USURPACIÓN DE IDENTIDAD, HOMICIDIO CULPOSO POR TRÁNSITO VEHICULAR, Lesão corporal culposa, Homicide involontaire,
    Fahrlässige Tötung, Warenbetrug, धोखाधड़ी}');

select is_empty(
    $$select c.*, e.category as due from expected as e, core.crime_categories_of(e.names) as c
      where c.category is distinct from e.category$$,
    'crime names in other languages get the right category'
);
select is_empty(
    $$select * from core.crime_categories_of(
          '{VIOLACION DE CORRESPONDENCIA, Violação de domicílio, Violación a la intimidad, VIOL OF COURT ORDER, Selbstmord, आत्महत्या, Schraube}')
      where category is not null$$,
    'a name that only resembles that of a serious crime gets no category'
);

-- Words that a search treats specially, in English, Spanish, French, German, Portuguese and Hindi, and a few others.
delete from core.search_synonyms;

with
-- Each group lists the full and abbreviated spellings of one word. Commas separate the groups.
spellings (list) as (
    values
    ('street st str, avenue ave av avn, road rd, boulevard blvd bd bvd boul, drive dr, lane ln, place pl, court ct'),
    ('square sq, terrace ter terr, circle cir, parkway pkwy, highway hwy, alley aly, crescent cres, close cl, trail trl'),
    ('gardens gdns, grove gr, park pk, plaza plz pza pl, heights hts, bridge br, expressway expy, market mkt, way wy'),
    ('north n, south s, east e, west w, northwest nw, northeast ne, southwest sw, southeast se, upper upr, lower lwr'),
    ('saint st, mount mt, fort ft, point pt, doctor dr, junior jr, center centre ctr, station stn sta, building bldg'),
    ('university univ uni, hospital hosp, international intl, national natl, elementary elem, company co, general gen gral'),
    ('first 1st, second 2nd, third 3rd, fourth 4th, fifth 5th, sixth 6th, seventh 7th, eighth 8th, ninth 9th, tenth 10th'),
    ('calle c cl cll, avenida av avda avd ave, paseo po pso, carretera ctra, carrera cra kr, camino cno, glorieta gta'),
    ('ronda rda, travesía trva, pasaje pje psje, calzada calz, bulevar blvr, san s, santa sta, santo sto, nuestra ntra, señora sra'),
    ('rue r, chemin ch chem, impasse imp, allée all, route rte, quai q, faubourg fg fbg, passage pass, cours crs'),
    ('sainte ste, promenade prom, escalier esc, résidence res, docteur dr, général gal, maréchal mal, président pdt'),
    ('straße str, platz pl, gasse g, sankt st, bahnhof bf bhf, hauptbahnhof hbf, doktor dr, professor prof, bürgermeister bgm'),
    ('rua r, travessa tv trav, praça pc pca pr, largo lg lgo, estrada estr est, alameda al, rodovia rod, praceta pct'),
    ('calçada cc calc, são s, dom d, dona d, doutor dr, engenheiro eng, padre pe, nossa n nsa, senhora sra, senhor sr'),
    ('रोड road rd, मार्ग mg, नगर ngr, sector sec सेक्टर, chowk चौक chk, bazaar bazar बाज़ार, colony कॉलोनी col, डॉक्टर डॉ dr'),
    ('улица ул, проспект пр просп, переулок пер, площадь пл, вулиця вул, caddesi cad cd, sokağı sokak sok sk, piazza pza, viale vle')
),

-- The kinds of place (OSM tag values) that a search for a word finds. Two-word phrases are written without the space,
-- as in busstop.
kinds (kinds, words) as (
    values
    ('pharmacy chemist', 'pharmacy pharmacies chemist drugstore farmacia pharmacie apotheke drogaria फार्मेसी दवाखाना apteekki'),
    ('police', 'police policestation policía comisaría commissariat gendarmerie polizei polizeiwache esquadra delegacia पुलिस थाना'),
    ('hospital', 'hospital hospitals emergencyroom urgencias hôpital urgences krankenhaus notaufnahme अस्पताल'),
    ('clinic doctors', 'clinic doctors clínica médico clinique médecin klinik arzt क्लिनिक'),
    ('station halt', 'station stations train trainstation railway estación tren gare bahnhof estação comboio trem स्टेशन रेलवे'),
    ('station subway_entrance', 'metro subway underground tube ubahn sbahn मेट्रो'),
    ('bus_stop bus_station', 'bus busstop busstation parada autobús arrêt haltestelle bushaltestelle paragem ônibus बस'),
    ('tram_stop', 'tram tramstop streetcar tranvía tramway straßenbahn elétrico'),
    ('bar pub', 'bar bars pub pubs kneipe boteco बार'),
    ('nightclub', 'nightclub disco discoteca discothèque'),
    ('cafe', 'cafe cafes coffee coffeeshop cafetería kaffee कैफ़े'),
    ('restaurant', 'restaurant restaurants restaurante gaststätte रेस्टोरेंट'),
    ('fast_food', 'fastfood takeaway imbiss lanchonete'),
    ('supermarket convenience', 'supermarket grocery groceries grocerystore supermercado supermarché épicerie supermarkt किराना'),
    ('convenience kiosk department_store', 'shop store conveniencestore tienda magasin laden loja दुकान'),
    ('bakery', 'bakery panadería boulangerie bäckerei bäcker padaria बेकरी'),
    ('hotel hostel motel guest_house', 'hotel hotels hostal होटल'),
    ('fuel', 'fuel gasstation petrol petrolstation gasolinera essence stationservice tankstelle gasolina पेट्रोल'),
    ('atm', 'atm cashpoint cashmachine cajero distributeur geldautomat multibanco एटीएम'),
    ('bank', 'bank banco banque बैंक'),
    ('toilets', 'toilet toilets restroom wc aseos baños toilettes toilette banheiro शौचालय'),
    ('taxi', 'taxi taxirank taxistand टैक्सी'),
    ('park', 'park parks parque parc पार्क'),
    ('school', 'school escuela colegio école schule escola स्कूल विद्यालय'),
    ('library', 'library biblioteca bibliothèque bibliothek bücherei पुस्तकालय'),
    ('post_office', 'postoffice correos poste postamt correios डाकघर'),
    ('fire_station', 'firestation bomberos pompiers feuerwehr bombeiros'),
    ('place_of_worship', 'church mosque synagogue temple iglesia église kirche igreja मंदिर मस्जिद'),
    ('cinema', 'cinema cine kino सिनेमा'),
    ('museum', 'museum museo musée museu संग्रहालय')
),

meanings (word, spelling, kind, is_filler) as (
    select
        w.word,
        o.word as spelling,
        null,
        false
    from spellings as s
    cross join lateral unnest(string_to_array(s.list, ',')) as g (words)
    cross join lateral unnest(core.plain_words(g.words)) as w (word)
    cross join lateral unnest(core.plain_words(g.words)) as o (word)
    where o.word <> w.word
    union all
    select
        w.word,
        null,
        '#' || replace(t.kind, '_', ''),
        false
    from kinds as k
    cross join lateral unnest(core.plain_words(k.words)) as w (word)
    cross join lateral unnest(string_to_array(k.kinds, ' ')) as t (kind)
    union all
    select
        w.word,
        null,
        null,
        true
    from
        unnest(core.plain_words(
            'the of and at in near nearest de del la las el los y le les du des et au der die das am an im und do da dos no nr का की के'
        )) as w (word)
)

insert into core.search_synonyms (word, spellings, kinds, is_filler)
select
    m.word,
    array_remove(array_agg(distinct m.spelling), null),
    array_remove(array_agg(distinct m.kind), null),
    bool_or(m.is_filler)
from meanings as m
group by m.word;

insert into core.search_words (word, variants)
select
    s.word,
    core.word_variants(s.word)
from core.search_synonyms as s
on conflict (word) do nothing;

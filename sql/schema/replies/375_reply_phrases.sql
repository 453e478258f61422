-- The phrases by which SMS replies are understood. core.reply_meaning applies them.
create table if not exists core.reply_phrases (
    phrase text not null check (phrase <> ''),
    language text not null,
    meaning text not null check (meaning in ('yes', 'filler', 'help', 'harmless')),
    sender text not null check (sender in ('anybody', 'contact', 'walker')),
    primary key (phrase, meaning, sender)
);
comment on table core.reply_phrases is 'The known phrases of SMS replies. You can add rows, and reinstalling keeps them. The defaults are model-written, and no native speaker has checked them.';
comment on column core.reply_phrases.phrase is 'The phrase. Case, accents and punctuation do not matter. {name} stands for the name of the walker who needs help.';
comment on column core.reply_phrases.language is 'The language of the phrase. A reply may mix languages.';
comment on column core.reply_phrases.meaning is 'yes (agreement), filler (may accompany a yes), help (a cry for help, wherever it stands in a reply) or harmless (contains a word of "help" without being a cry for help).';
comment on column core.reply_phrases.sender is 'From whom the phrase has that meaning: anybody, a contact, or a walker who was warned.';
grant select on core.reply_phrases to saferoute_tasks;

-- Punctuation is ignored, so no phrase may begin with a "no" that could be the answer to "Are you OK?". For example,
-- "no necesito ayuda" is also "No, necesito ayuda".
insert into core.reply_phrases (phrase, language, meaning, sender)
select
    p.phrase,
    l.language,
    l.meaning,
    l.sender
from (
    values
    (
        'en', 'yes', 'anybody',
        'ok|o k|okk|okay|okey|oki|okie|k|kk|y|1|yes|yess|yeah|yea|yep|yup|sure|alright|all right|'
        || 'of course|👍|👌|✅|on my way|on the way|omw|I''m on my way|I am on my way|coming|I''m coming|'
        || 'I am coming|almost there|nearly there'
    ),
    (
        'en', 'yes', 'contact',
        'on it|I''m on it|will do|I will|on our way|we''re on our way|we are on our way|we''re coming|'
        || 'we are coming|going now|going there|I''m going there|heading there|heading over|I''m heading there|'
        || 'I''m heading over|I''ll help|I will help|I can help|I''m helping|still helping|I''ll go|I will go|'
        || 'I''ll come|I will come|I''ll be there|I will be there|calling her|calling him|calling them|'
        || 'I''m calling her|I''m calling him|I''ll call her|I''ll call him|I will call her|I will call him'
    ),
    (
        'en', 'yes', 'walker',
        'fine|I''m fine|I am fine|good|I''m good|I am good|safe|I''m safe|I am safe|I''m ok|I am ok|I''m okay|'
        || 'I am okay|I''m alright|all good|all fine|all ok|all is well|all well|everything is fine|'
        || 'everything''s fine|everything is ok|home|at home|I''m home|I am home|I''m at home|I am at home|'
        || 'got home|safe and sound|arrived|I arrived|I''ve arrived|I have arrived|almost home|nearly home'
    ),
    (
        'en', 'filler', 'anybody',
        'hi|hey|thanks|thank you|thx|ty|cheers|now|right now|no problem|no worries|don''t worry|'
        || 'do not worry|sent from my phone|sent from my iPhone|x|xx|❤|🙂|😊'
    ),
    (
        'en', 'filler', 'contact',
        'oh|oh no|omg|oh my god|right away|straight away|asap|{name}|to {name}|for {name}'
    ),
    (
        'en', 'filler', 'walker',
        'running late|just running late|a bit late|I don''t need help'
    ),
    (
        'en', 'help', 'walker',
        'help|halp|hlep|sos|s o s|mayday|emergency|police|cops|ambulance|911|112|999|danger|attack|'
        || 'attacked|attacking|assaulted|mugged|robbed|raped|rape|kidnapped|stabbed|knife|gun|bleeding|hurt|'
        || 'injured|I fell|can''t breathe|scared|frightened|following me|follows me|followed|chasing me|'
        || 'watching me|grabbed me|hit me|won''t let me|save me|not safe|unsafe|don''t feel safe|not ok|not okay|'
        || 'not fine|not alright|helpme|hlp|send someone|send somebody|come get me|call someone|call somebody|🆘|🚨|🚓|🚑'
    ),
    (
        'en', 'harmless', 'walker',
        'don''t need help|don''t need any help|do not need help|no need for help|for the help|'
        || 'for your help|no need to call the police|don''t call the police|don''t call the cops|'
        || 'police station|not an emergency|not in danger|not hurt|not injured|not scared|'
        || 'I fell asleep'
    ),
    (
        'es', 'yes', 'anybody',
        'sí|vale|claro|dale|de acuerdo|voy|ya voy|en camino|de camino|estoy en camino|estoy de camino|'
        || 'voy en camino|voy de camino|ya llego'
    ),
    (
        'es', 'yes', 'contact',
        'vamos|ya vamos|voy para allá|voy para allí|salgo ya|yo ayudo|yo me encargo|la llamo|lo llamo'
    ),
    (
        'es', 'yes', 'walker',
        'bien|estoy bien|todo bien|en casa|estoy en casa|ya estoy en casa|llegué|ya llegué|he llegado|'
        || 'ya he llegado'
    ),
    (
        'es', 'filler', 'anybody',
        'hola|gracias|muchas gracias|ahora|ahora mismo|no te preocupes|no hay problema'
    ),
    (
        'es', 'filler', 'contact',
        'ay no|enseguida|a {name}|con {name}|por {name}'
    ),
    (
        'es', 'help', 'walker',
        'ayuda|ayúdame|ayúdenme|auxilio|socorro|policía|ambulancia|emergencia|peligro|tengo miedo|me sigue|'
        || 'me siguen|siguiendo|me persigue|me persiguen|atacado|atacaron|me ataca|me atacan|asaltaron|robaron|'
        || 'sangrando|herida|herido|me caí|me he caído|cuchillo|no estoy bien'
    ),
    (
        'es', 'harmless', 'walker',
        'por la ayuda|por tu ayuda|sin peligro'
    ),
    (
        'fr', 'yes', 'anybody',
        'oui|ouais|d''accord|bien sûr|j''arrive|en route|en chemin|je suis en route|je suis en chemin'
    ),
    (
        'fr', 'yes', 'contact',
        'on arrive|je viens|j''y vais|je m''en occupe|je l''appelle'
    ),
    (
        'fr', 'yes', 'walker',
        'ça va|ça va bien|tout va bien|je vais bien|rentré|rentrée|bien rentré|bien rentrée|je suis rentré|'
        || 'je suis rentrée|je suis arrivé|je suis arrivée|bien arrivé|bien arrivée|à la maison|'
        || 'je suis à la maison|je suis chez moi'
    ),
    (
        'fr', 'filler', 'anybody',
        'salut|merci|merci beaucoup|maintenant|pas de problème|pas de souci|pas de soucis|ne t''inquiète pas'
    ),
    (
        'fr', 'filler', 'contact',
        'oh non|tout de suite|chez {name}|pour {name}|vers {name}'
    ),
    (
        'fr', 'help', 'walker',
        'aide|l''aide|d''aide|aidez|secours|flics|samu|pompiers|urgence|j''ai peur|me suit|me suivent|'
        || 'suivie|suivi|agressé|agressée|agression|attaqué|attaquée|je saigne|blessé|blessée|je suis tombé|'
        || 'je suis tombée|couteau|ça ne va pas|ça va pas'
    ),
    (
        'fr', 'harmless', 'walker',
        'pas besoin d''aide|pour l''aide|pour votre aide|pas de danger|pas en danger|pas d''urgence'
    ),
    (
        'de', 'yes', 'anybody',
        'ja|jawohl|klar|alles klar|in Ordnung|komme|ich komme|unterwegs|bin unterwegs|ich bin unterwegs|'
        || 'bin schon unterwegs|auf dem Weg|bin auf dem Weg|ich bin auf dem Weg|bin gleich da'
    ),
    (
        'de', 'yes', 'contact',
        'wir kommen|ich helfe|ich kümmere mich|kümmere mich|ich fahre hin|fahre hin|mache ich|ich rufe an'
    ),
    (
        'de', 'yes', 'walker',
        'alles gut|alles ok|alles okay|alles in Ordnung|mir geht''s gut|mir geht es gut|zuhause|zu Hause|'
        || 'daheim|bin zuhause|bin zu Hause|bin daheim|ich bin zuhause|ich bin zu Hause|ich bin daheim|'
        || 'angekommen|bin angekommen|ich bin angekommen|gut angekommen'
    ),
    (
        'de', 'filler', 'anybody',
        'hallo|danke|vielen Dank|jetzt|kein Problem|keine Sorge'
    ),
    (
        'de', 'filler', 'contact',
        'oh nein|sofort|zu {name}|für {name}'
    ),
    (
        'de', 'help', 'walker',
        'Hilfe|hilf|helft|helfen Sie|Polizei|Notruf|Notfall|Krankenwagen|Notarzt|110|Gefahr|Angst|'
        || 'verfolgt|folgt mir|überfallen|Überfall|angegriffen|ich blute|blute|verletzt|gestürzt|Messer|'
        || 'nicht in Ordnung|nicht ok'
    ),
    (
        'de', 'harmless', 'walker',
        'keine Hilfe|für die Hilfe|keine Polizei|kein Notfall|keine Gefahr|keine Angst|nicht verletzt'
    ),
    (
        'pt', 'yes', 'anybody',
        'sim|tá|tá bom|tá bem|está bem|certo|beleza|vou|já vou|eu vou|indo|estou indo|tô indo|'
        || 'já estou indo|a caminho|estou a caminho|tô a caminho|estou no caminho|chegando|estou chegando|'
        || 'tô chegando'
    ),
    (
        'pt', 'yes', 'contact',
        'eu ajudo|vou ajudar|vou lá|vou para lá|vou ligar'
    ),
    (
        'pt', 'yes', 'walker',
        'estou bem|tô bem|tudo bem|tudo certo|em casa|estou em casa|tô em casa|cheguei|já cheguei|'
        || 'cheguei bem'
    ),
    (
        'pt', 'filler', 'anybody',
        'olá|oi|obrigado|obrigada|valeu|agora|agora mesmo|não se preocupe|sem problema'
    ),
    (
        'pt', 'filler', 'contact',
        'para {name}|até {name}'
    ),
    (
        'pt', 'help', 'walker',
        'ajuda|ajude|ajudem|ambulância|190|perigo|medo|me seguindo|seguindo me|me segue|a seguir me|'
        || 'atacada|atacaram|assalto|assaltada|assaltado|sangrando|ferida|ferido|machucada|machucado|eu caí|'
        || 'não estou bem|não tô bem'
    ),
    (
        'pt', 'harmless', 'walker',
        'pela ajuda|sem perigo|sem medo'
    ),
    (
        'hi', 'yes', 'anybody',
        '१|हाँ|हां|हा|जी|ठीक|ठीक है|ओके|आ रहा हूँ|आ रही हूँ|आ रहा हूं|आ रही हूं|रास्ते में हूँ|'
        || 'रास्ते में हूं|haan|haa|ji|thik|theek|thik hai|theek hai|aa raha hu|aa rahi hu|aa raha hoon|'
        || 'aa rahi hoon|aa rha hu|aa rhi hu'
    ),
    (
        'hi', 'yes', 'contact',
        'आ रहे हैं|आता हूँ|आती हूँ|आता हूं|आती हूं|मदद करूँगा|मदद करूँगी'
    ),
    (
        'hi', 'yes', 'walker',
        'ठीक हूँ|ठीक हूं|सब ठीक|सब ठीक है|घर पर हूँ|घर पर हूं|घर पहुँच गई|घर पहुँच गया|घर पहुंच गई|'
        || 'घर पहुंच गया|theek hu|thik hu|theek hoon|sab theek|sab thik|sab theek hai|sab thik hai'
    ),
    (
        'hi', 'filler', 'anybody',
        'मैं|main|अभी|abhi|धन्यवाद|शुक्रिया|कोई बात नहीं|चिंता मत करो'
    ),
    (
        'hi', 'filler', 'contact',
        '{name} के पास|{name} के लिए'
    ),
    (
        'hi', 'help', 'walker',
        'मदद|बचाओ|बचाइए|पुलिस|एम्बुलेंस|ख़तरा|खतरा|ख़तरे|खतरे|डर|पीछा|हमला|ख़ून|खून|चोट|ठीक नहीं|'
        || 'madad|bachao|khatra|peecha|picha|hamla'
    ),
    (
        'hi', 'harmless', 'walker',
        'मदद नहीं चाहिए|मदद की ज़रूरत नहीं|madad nahi chahiye'
    )
) as l (language, meaning, sender, phrases)
cross join string_to_table(l.phrases, '|') as p (phrase)
on conflict do nothing;

-- The phrases of instructions in English, Spanish, French, German, Portuguese and Hindi, in this order. An
-- instruction's first letter is capitalised with upper(), which may not handle non-ASCII letters. A phrase must
-- therefore begin with an ASCII letter, a placeholder, or a letter of a script that has no capitals.
insert into core.guidance_phrases (language, phrase, words)
select
    w.language,
    p.phrase,
    w.words
from (
    values
    -- Maneuvers. Argument 1 is the way, and argument 2 the direction.
    ('depart', array[
        'head %2$s on %1$s', 'dirígete hacia %2$s por %1$s', 'dirigez-vous vers %2$s sur %1$s',
        'Richtung %2$s über %1$s gehen', 'siga para %2$s %1$s', '%1$s पर %2$s की ओर चलें'
    ]),
    ('turn', array[
        '%2$s onto %1$s', '%2$s por %1$s', '%2$s sur %1$s', '%2$s auf %1$s', '%2$s e siga %1$s', '%1$s पर %2$s'
    ]),
    ('continue', array[
        '%2$s to stay on %1$s', '%2$s para seguir por %1$s', '%2$s pour rester sur %1$s',
        '%2$s, um auf %1$s zu bleiben', '%2$s para continuar %1$s', '%1$s पर बने रहने के लिए %2$s'
    ]),
    ('new name', array[
        'continue onto %1$s', 'continúa por %1$s', 'continuez sur %1$s', 'weiter auf %1$s', 'continue %1$s',
        '%1$s पर आगे बढ़ें'
    ]),
    ('fork left', array[
        'keep left on %1$s', 'mantente a la izquierda por %1$s', 'restez à gauche sur %1$s', 'links halten auf %1$s',
        'mantenha-se à esquerda %1$s', '%1$s पर बाईं ओर रहें'
    ]),
    ('fork right', array[
        'keep right on %1$s', 'mantente a la derecha por %1$s', 'restez à droite sur %1$s', 'rechts halten auf %1$s',
        'mantenha-se à direita %1$s', '%1$s पर दाईं ओर रहें'
    ]),
    ('uturn', array[
        'turn around and follow %1$s', 'da la vuelta y sigue por %1$s', 'faites demi-tour et continuez sur %1$s',
        'umkehren und weiter auf %1$s', 'dê meia-volta e siga %1$s', 'वापस मुड़ें और %1$s पर चलें'
    ]),

    -- Notes on what lies ahead. The argument of "cross" is a road's name, or else the phrase "main road".
    ('cross', array['cross %s', 'cruza %s', 'traversez %s', '%s überqueren', 'atravesse %s', '%s पार करें']),
    ('cross without a crossing', array[
        'cross %s (the map says that there is no crossing here)', 'cruza %s (según el mapa, aquí no hay paso de peatones)',
        'traversez %s (selon la carte, il n’y a pas de passage ici)', '%s überqueren (laut Karte gibt es hier keinen Übergang)',
        'atravesse %s (segundo o mapa, não há travessia aqui)', '%s पार करें (नक्शे के अनुसार यहाँ कोई क्रॉसिंग नहीं है)'
    ]),
    ('main road', array['the main road', 'la vía principal', 'la route principale', 'die Hauptstraße', 'a via principal', 'मुख्य सड़क']),
    ('take steps', array['take the steps', 'toma las escaleras', 'prenez l’escalier', 'die Treppe nehmen', 'use a escada', 'सीढ़ियों से जाएँ']),
    ('take tunnel', array[
        'go through the underpass', 'cruza por el paso subterráneo', 'prenez le passage souterrain', 'durch die Unterführung gehen',
        'siga pela passagem subterrânea', 'भूमिगत मार्ग से जाएँ'
    ]),

    -- Directions.
    ('left', array['turn left', 'gira a la izquierda', 'tournez à gauche', 'links abbiegen', 'vire à esquerda', 'बाएँ मुड़ें']),
    ('right', array['turn right', 'gira a la derecha', 'tournez à droite', 'rechts abbiegen', 'vire à direita', 'दाएँ मुड़ें']),
    ('slight left', array[
        'bear left', 'gira ligeramente a la izquierda', 'tournez légèrement à gauche', 'leicht links abbiegen',
        'vire levemente à esquerda', 'हल्का बाएँ मुड़ें'
    ]),
    ('slight right', array[
        'bear right', 'gira ligeramente a la derecha', 'tournez légèrement à droite', 'leicht rechts abbiegen',
        'vire levemente à direita', 'हल्का दाएँ मुड़ें'
    ]),
    ('sharp left', array[
        'turn sharply left', 'haz un giro cerrado a la izquierda', 'tournez franchement à gauche', 'scharf links abbiegen',
        'faça uma curva fechada à esquerda', 'तीखा बाएँ मुड़ें'
    ]),
    ('sharp right', array[
        'turn sharply right', 'haz un giro cerrado a la derecha', 'tournez franchement à droite', 'scharf rechts abbiegen',
        'faça uma curva fechada à direita', 'तीखा दाएँ मुड़ें'
    ]),
    ('compass 0', array['north', 'el norte', 'le nord', 'Norden', 'o norte', 'उत्तर']),
    ('compass 45', array['north-east', 'el noreste', 'le nord-est', 'Nordosten', 'o nordeste', 'उत्तर-पूर्व']),
    ('compass 90', array['east', 'el este', 'l’est', 'Osten', 'o leste', 'पूर्व']),
    ('compass 135', array['south-east', 'el sureste', 'le sud-est', 'Südosten', 'o sudeste', 'दक्षिण-पूर्व']),
    ('compass 180', array['south', 'el sur', 'le sud', 'Süden', 'o sul', 'दक्षिण']),
    ('compass 225', array['south-west', 'el suroeste', 'le sud-ouest', 'Südwesten', 'o sudoeste', 'दक्षिण-पश्चिम']),
    ('compass 270', array['west', 'el oeste', 'l’ouest', 'Westen', 'o oeste', 'पश्चिम']),
    ('compass 315', array['north-west', 'el noroeste', 'le nord-ouest', 'Nordwesten', 'o noroeste', 'उत्तर-पश्चिम']),

    -- Phrases that refer to a way, by its name or else by its kind (core.walk_segment.kind). The German phrases are in
    -- the accusative and the Hindi ones in the oblique case. The Portuguese ones include the preposition, because it
    -- merges with the article.
    ('named way', array['%s', '%s', '%s', '%s', 'por %s', '%s']),
    ('way footway', array['the footpath', 'el camino peatonal', 'le chemin piéton', 'den Fußweg', 'pelo caminho de pedestres', 'पैदल पथ']),
    ('way sidewalk', array['the sidewalk', 'la acera', 'le trottoir', 'den Gehweg', 'pela calçada', 'फ़ुटपाथ']),
    ('way tunnel', array['the underpass', 'el paso subterráneo', 'le passage souterrain', 'die Unterführung', 'pela passagem subterrânea', 'भूमिगत मार्ग']),
    ('way path', array['the path', 'el sendero', 'le sentier', 'den Pfad', 'pela trilha', 'पगडंडी']),
    ('way steps', array['the steps', 'las escaleras', 'l’escalier', 'die Treppe', 'pela escada', 'सीढ़ियों']),
    ('way track', array['the track', 'la pista', 'le chemin', 'den Feldweg', 'pela estrada de terra', 'कच्चे रास्ते']),
    ('way cycleway', array['the cycle path', 'el carril bici', 'la piste cyclable', 'den Radweg', 'pela ciclovia', 'साइकिल पथ']),
    ('way pedestrian', array[
        'the pedestrian street', 'la calle peatonal', 'la rue piétonne', 'die Fußgängerzone', 'pelo calçadão', 'पैदल मार्ग'
    ]),
    ('way service', array[
        'the service road', 'la vía de servicio', 'la voie de service', 'die Zufahrt', 'pela via de serviço', 'सर्विस रोड'
    ]),
    ('way platform', array['the platform', 'el andén', 'le quai', 'den Bahnsteig', 'pela plataforma', 'प्लेटफ़ॉर्म']),
    ('way corridor', array['the passage', 'el pasaje', 'le passage', 'den Durchgang', 'pela passagem', 'गलियारे']),
    ('unnamed way', array[
        'the unnamed street', 'la calle sin nombre', 'la rue sans nom', 'die Straße ohne Namen', 'pela rua sem nome',
        'बिना नाम की सड़क'
    ]),

    -- Arrivals. The phrase for the side (left or right) is appended to the arrival phrase.
    ('at destination', array[
        'you have arrived at your destination', 'has llegado a tu destino', 'vous êtes à destination',
        'Sie haben Ihr Ziel erreicht', 'você chegou ao seu destino', 'आप अपनी मंज़िल पर पहुँच गए हैं'
    ]),
    ('near destination', array[
        'you will arrive at your destination', 'llegarás a tu destino', 'vous arriverez à destination',
        'erreichen Sie Ihr Ziel', 'você chegará ao seu destino', 'आप अपनी मंज़िल पर पहुँचेंगे'
    ]),
    ('at stop', array[
        'you have reached your stop', 'has llegado a tu parada', 'vous êtes à votre étape',
        'Sie haben Ihr Zwischenziel erreicht', 'você chegou à sua parada', 'आप अपने पड़ाव पर पहुँच गए हैं'
    ]),
    ('near stop', array[
        'you will reach your stop', 'llegarás a tu parada', 'vous arriverez à votre étape',
        'erreichen Sie Ihr Zwischenziel', 'você chegará à sua parada', 'आप अपने पड़ाव पर पहुँचेंगे'
    ]),
    ('banner destination', array['your destination', 'tu destino', 'votre destination', 'Ihr Ziel', 'seu destino', 'आपकी मंज़िल']),
    ('banner stop', array['your stop', 'tu parada', 'votre étape', 'Ihr Zwischenziel', 'sua parada', 'आपका पड़ाव']),
    ('on the left', array[', on the left', ', a la izquierda', ', sur la gauche', ', auf der linken Seite', ', à esquerda', ', बाईं ओर']),
    ('on the right', array[', on the right', ', a la derecha', ', sur la droite', ', auf der rechten Seite', ', à direita', ', दाईं ओर']),

    -- Spoken announcements. The arguments of "ahead" are a distance and a maneuver, those of "then" are two maneuvers,
    -- and that of "isolated" is a distance.
    ('ahead', array['in %s, %s', 'en %s, %s', 'dans %s, %s', 'in %s %s', 'em %s, %s', '%s बाद %s']),
    ('then', array['%s, then %s', '%s y luego %s', '%s, puis %s', '%s, dann %s', '%s, depois %s', '%s, फिर %s']),
    ('isolated', array[
        'the way ahead is isolated for %s', 'este tramo es solitario durante %s', 'ce tronçon est isolé sur %s',
        'der Weg ist ab hier auf %s abgelegen', 'este trecho é isolado por %s', 'यह रास्ता %s तक सुनसान है'
    ]),
    ('metres', array['%s metres', '%s metros', '%s mètres', '%s Metern', '%s metros', '%s मीटर']),
    ('feet', array['%s feet', '%s pies', '%s pieds', '%s Fuß', '%s pés', '%s फ़ुट']),
    ('miles', array['%s miles', '%s millas', '%s mile', '%s Meilen', '%s milhas', '%s मील']),
    ('decimal mark', array['.', ',', ',', ',', ',', '.']),
    ('full stop', array['.', '.', '.', '.', '.', '।'])
) as p (phrase, translations)
cross join lateral unnest('{en,es,fr,de,pt,hi}'::text[], p.translations) as w (language, words)
on conflict (language, phrase) do update set words = excluded.words;

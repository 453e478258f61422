-- Crime names in Spanish, Portuguese, French, German and Hindi. Most names need no row here, because
-- core.translated_crime_word translates their words one by one, after which they match the English rows. The rows here
-- are for phrases that cannot be translated word by word. Only missing rows are inserted, so that a DBA's edits are
-- kept.
insert into core.crime_category_names (published_name, category) values
-- The Spanish "robo" on its own means robbery, as opposed to "hurto" (theft), so it is matched here as a whole name.
-- Within longer names it is read as theft, because Mexican data calls every theft a "robo" and adds what was taken.
('robo', 'robbery'),
('robo total', 'robbery'),
-- Match the French "viol" (rape) only in whole names and phrases, because in English lists it is short for "violation".
('viol', 'sexual offence'),
('tentative de viol', 'sexual offence'),
('viols et tentatives de viols', 'sexual offence'),
-- Montreal's name for a burglary.
('introduction', 'burglary')
on conflict (published_name) do nothing;

insert into core.crime_category_words (words, category) values
('homicidio culposo', 'other'),
('homicidio culposo arma', 'other'),
('lesiones culposas', 'other'),
('lesiones transito', 'other'),
('lesiones graves', 'armed assault'),
('violencia fisica', 'assault'),
('violencia sexual domestica', 'sexual offence'),

-- Spanish
('robo', 'theft'),
('robo violencia', 'robbery'),
('robo violento', 'robbery'),
('robo intimidacion', 'robbery'),
('robo agravado', 'robbery'),
('robo mano armada', 'robbery'),
('robo con arma', 'robbery'),
('hurto con violencia', 'robbery'),
('robo persona', 'theft from the person'),
('robo sorpresa', 'theft from the person'),
('robo fuerza', 'burglary'),
('robo casa', 'burglary'),
('robo domicilio', 'burglary'),
('robo vivienda', 'burglary'),
('robo lugar habitado', 'burglary'),
('robo lugar no habitado', 'burglary'),
('hurto residencia', 'burglary'),
('robo vehiculo', 'vehicle theft'),
('sustraccion vehiculo', 'vehicle theft'),
('robo accesorios vehiculo', 'theft from a vehicle'),
('robo autopartes', 'theft from a vehicle'),
('robo interior vehiculo', 'theft from a vehicle'),
('robo objetos vehiculo', 'theft from a vehicle'),
('hurto interior vehiculo', 'theft from a vehicle'),
('robo bicicleta', 'bicycle theft'),
('robo identidad', 'other'),
('usurpacion identidad', 'other'),
('abuso confianza', 'other'),
('libertad sexual', 'sexual offence'),
('acceso carnal', 'sexual offence'),
('privacion libertad', 'kidnapping'),

-- Portuguese
('furto com violencia', 'robbery'),
('furto em veiculo', 'theft from a vehicle'),
('lesao seguida morte', 'homicide'),
('ofensa integridade fisica', 'assault'),
('ofensa integridade fisica grave', 'armed assault'),
('vias fato', 'assault'),
('carcere privado', 'kidnapping'),
('liberdade sexual', 'sexual offence'),
('dignidade sexual', 'sexual offence'),

-- French
('viol sur', 'sexual offence'),
('viol mineur', 'sexual offence'),
('viol reunion', 'sexual offence'),
('infraction entrainant mort', 'homicide'),
('coups mortels', 'homicide'),
('vol qualifie', 'robbery'),
('vol violent', 'robbery'),
('vol avec violence', 'robbery'),
('vol avec arme', 'robbery'),
('vol main armee', 'robbery'),
('vol tire', 'theft from the person'),
('vol dans vehicule', 'theft from a vehicle'),
('vol roulotte', 'theft from a vehicle'),
('voies fait', 'assault'),
('voies fait graves', 'armed assault'),
('agression armee', 'armed assault'),
('violences physiques', 'assault'),
('violences volontaires', 'assault'),

-- German
('sexuelle nötigung', 'sexual offence'),
('sexuelle selbstbestimmung', 'sexual offence'),
('sexualdelikt', 'sexual offence'),
('sexualdelikte', 'sexual offence'),
('sexualstraftaten', 'sexual offence'),
('straftaten gegen leben', 'homicide'),
('körperverletzung todesfolge', 'homicide'),
('diebstahl aus kfz', 'theft from a vehicle'),

-- Hindi
('वाहन से चोरी', 'theft from a vehicle'),
('घर में चोरी', 'burglary'),
('जानलेवा हमला', 'armed assault')
on conflict (words) do nothing;

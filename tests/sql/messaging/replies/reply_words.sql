-- Tests how freely worded SMS replies are interpreted. The examples are model-written.
select plan(8);

select is_empty(
    $$select t from unnest(array[
        'OK', 'ok.', 'O.K.', '1', 'k', 'Y', 'Okay!!', 'OK, on my way', 'Ok 👍', '👍🏽', 'Yes I''m coming', 'Yes, I’m coming',
        'omw', 'On my way!', 'OK no problem', 'OK, on my way to Robin', 'ok robin gray', 'I''ll help', E'ok\nSent from my phone',
        'Sí, voy para allá', 'SÍ', 'Vale, ya voy', '¡Estoy en camino!', 'Oui j’arrive', 'D''accord', 'J''arrive tout de suite',
        'Ja, bin unterwegs', 'Ich komme', 'Alles klar', 'Sim, estou indo', 'Já vou', 'Estou a caminho', 'Tá bom',
        'हाँ', 'हां, मैं आ रहा हूँ।', 'ठीक है', 'मैं आ रही हूँ', 'haan aa raha hu', 'ＯＫ'
    ]) as t where core.reply_meaning(t, 'contact', 'Robin Gray') not in ('yes', 'ok', 'coming')$$, 'an affirmative reply acknowledges the alert, in every supported language'
);
select is_empty(
    $$select t from unnest(array[
        '', '?', 'not ok', 'I can''t', 'I can’t come', 'ok but I am in Spain', 'OK?', 'is she ok', 'Yes? Who is this', 'no',
        'Yes sorry, wrong number', 'okay I won''t make it', '1 moment', '112', 'Okinawa', 'yesterday', '👎', 'I am fine',
        'Liked “Safe Route: Robin is asking for help. Reply OK if you will help.”', 'I''m driving - Sent from my car',
        'No puedo', 'Sí, pero no puedo ir', 'y dónde está', 'Je ne peux pas', 'Oui mais je suis loin', 'Ich kann nicht',
        'Ja, leider bin ich weg', 'Não posso', 'Sim, mas NÃO consigo', 'नहीं', 'ठीक नहीं है', 'मैं नहीं आ सकता', 'ok nahi aa sakta', null,
        'Yes I am in Spain', 'ok stop texting me', 'Ok who''s Robin', 'Coming back from Spain next week', 'Robin', 'thanks',
        'OK, on my way to Ana', 'ok, where is she?', 'ok не могу', 'ok 😴', 'ok :(', 'Vale, estoy en el trabajo', 'Oui je dors',
        'Ja ich bin im Urlaub', 'Sim, estou viajando', 'हाँ मैं दिल्ली में हूँ', repeat('ok ', 500) || 'no'
    ]) as t where core.is_good_news(core.reply_meaning(t, 'contact', 'Robin Gray'))$$, 'a refusal, a doubt or a question does not acknowledge'
);
select is_empty(
    $$select t from unnest(array['OK', 'I''m fine', 'home', 'Estoy bien', 'Ça va', 'Alles gut', 'Cheguei', 'मैं ठीक हूँ']) as t
    where not core.is_good_news(core.reply_meaning(t, 'walker'))$$, 'a walker can check in by replying that she is fine'
);
select is_empty(
    $$select t from unnest(array[
        'Yes help', 'ok someone is following me', 'I''m not ok', 'Ja, Hilfe', 'Sí ayúdame', 'Ok call the cops', 'Yes I was attacked',
        'Ok I fell and am bleeding', 'Home is locked, a man is watching me', 'HEEELP!!', 'No, help', 'help:(', 'sos', '🆘',
        'No, necesito ayuda', 'À l''aide', 'Oui, il me suit', 'Sim, chama a polícia', 'हाँ बचाओ',
        'im in trouble', 'im being stalked', 'hes got me', 'mir gehts nicht gut', 'appelle le 17', 'llama al 091', 'call 100'
    ]) as t where core.reply_meaning(t, 'walker') not in ('help', 'own_help')$$, 'a cry for help is recognised wherever it stands'
);
select is_empty(
    $$select t from unnest(array[
        'no', 'ok but the bus is weird', 'Home is locked', 'ok помогите', 'ok 😱', 'oh no ok', 'ok calling him', 'I''m fine?',
        'Thanks for your help', 'I fell asleep', 'Passing the police station', 'Ich brauche keine Hilfe',
        'I''m not in trouble', '100 m to go', 'je suis dans le 17', 'my dad got me a taxi'
    ]) as t where core.reply_meaning(t, 'walker') not in ('unclear', 'no')$$, 'any other reply of a walker is neither a yes nor a cry for help'
);
select is_empty(
    $$select a, b from (values
        ('+5491155550100', '+541155550100'), ('+5215555550100', '+525555550100'), ('+5511985550100', '+551185550100')
    ) as n (a, b) where a <> all(core.sender_numbers(b)) or b <> all(core.sender_numbers(a))$$,
    'both forms of an Argentine, Mexican or Brazilian mobile number match each other'
);

select tests.zoe();
select api.add_contact(gen_random_uuid(), 'Kim', 'sms', '+52 55 5555 0100', 'Zoë');
select api.accept_contact(tests.sent_token('+525555550100'));
select api.raise_sos();
select tests.send_due();
reset role;
select is(
    tasks.note_reply('twilio', '+5215555550100', 'OK, on my way') ->> 'result', 'acknowledged',
    'a reply from a Mexican number is matched despite the 1 that networks add'
);
select tasks.note_reply('twilio', '+5215555550100', 'STOP');
select is((select c.state from core.contacts as c), 'withdrawn', 'a STOP from a Mexican number is matched despite the 1 that networks add');

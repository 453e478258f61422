-- Tests how freely worded SMS replies are interpreted. The examples are model-written.
begin;
select plan(6);

select is_empty(
    $$select t from unnest(array[
        'OK', 'ok.', 'O.K.', '1', 'k', 'Y', 'Okay!!', 'OK, on my way', 'Ok 👍', '👍🏽', 'Yes I''m coming', 'Yes, I’m coming',
        'omw', 'On my way!', 'Oh no, on my way', 'OK no problem', 'ok, where is she?', 'I''ll help', E'ok\nSent from my phone',
        'Sí, voy para allá', 'SÍ', 'Vale, ya voy', '¡Estoy en camino!', 'Oui j’arrive', 'D''accord', 'J''arrive tout de suite',
        'Ja, bin unterwegs', 'Ich komme', 'Alles klar', 'Sim, estou indo', 'Já vou', 'Estou a caminho', 'Tá bom',
        'हाँ', 'हां, मैं आ रहा हूँ।', 'ठीक है', 'मैं आ रही हूँ', 'haan aa raha hu', 'ＯＫ'
    ]) as t where not core.reply_agrees(t, false)$$, 'an affirmative reply acknowledges the alert, in every supported language'
);
select is_empty(
    $$select t from unnest(array[
        '', '?', 'not ok', 'I can''t', 'I can’t come', 'ok but I am in Spain', 'OK?', 'is she ok', 'Yes? Who is this', 'no',
        'Yes sorry, wrong number', 'okay I won''t make it', '1 moment', '112', 'Okinawa', 'yesterday', '👎', 'I am fine',
        'Liked “Safe Route: Robin is asking for help. Reply OK if you will help.”', 'I''m driving - Sent from my car',
        'No puedo', 'Sí, pero no puedo ir', 'y dónde está', 'Je ne peux pas', 'Oui mais je suis loin', 'Ich kann nicht',
        'Ja, leider bin ich weg', 'Não posso', 'Sim, mas NÃO consigo', 'नहीं', 'ठीक नहीं है', 'मैं नहीं आ सकता', 'ok nahi aa sakta', null
    ]) as t where core.reply_agrees(t, false)$$, 'a refusal, a doubt or a question does not acknowledge'
);
select is_empty(
    $$select t from unnest(array['OK', 'I''m fine', 'home', 'Estoy bien', 'Ça va', 'Alles gut', 'Cheguei', 'मैं ठीक हूँ']) as t
    where not core.reply_agrees(t, true)$$, 'a walker can check in by replying that she is fine'
);
select is_empty(
    $$select t from unnest(array['Yes help', 'ok someone is following me', 'I''m not ok', 'Ja, Hilfe', 'Sí ayúdame']) as t
    where core.reply_agrees(t, true)$$, 'a reply that asks for help never checks the walker in'
);

select tests.zoe();
select api.add_contact(gen_random_uuid(), 'Kim', 'sms', '+52 55 5555 0100', 'Zoë');
select api.accept_contact(split_part(tests.sent('+525555550100') ->> 'link', '#', 2));
select api.raise_sos();
select tests.send_due();
reset role;
select is(
    tasks.note_reply('twilio', '+5215555550100', 'OK, on my way') ->> 'result', 'acknowledged',
    'a reply from a Mexican number is matched despite the 1 that networks add'
);
select tasks.note_reply('twilio', '+5215555550100', 'STOP');
select is((select c.state from core.contacts as c), 'withdrawn', 'a STOP from a Mexican number is matched despite the 1 that networks add');

select * from finish();
rollback;

-- migration: pre
alter table if exists core.check_in_links add column if not exists question text default 'ok';

-- squawk-ignore ban-drop-constraint
alter table if exists core.reply_phrases drop constraint if exists reply_phrases_meaning_check,
add constraint reply_phrases_meaning_check check (meaning in (
    'yes', 'ok', 'coming', 'home', 'arrived', 'safe', 'no', 'missing', 'cannot', 'delay', 'reason', 'detail',
    'met', 'well', 'filler', 'help', 'harmless', 'own_help'
)) not valid;

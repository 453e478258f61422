-- A change to core.reply_key or core.reply_words needs a migration that drops this index, and a change
-- to this file, which then builds it again.
create index if not exists reply_phrases_key on core.reply_phrases (core.reply_key(phrase));

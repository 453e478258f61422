-- A change to core.reply_key or core.reply_words needs a migration that rebuilds this index.
create index if not exists reply_phrases_key on core.reply_phrases (core.reply_key(phrase));

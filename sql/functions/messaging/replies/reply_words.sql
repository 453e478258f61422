create or replace function core.reply_words(p_text text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select ltrim(regexp_replace(regexp_replace(core.shortened_runs(regexp_replace(regexp_replace(regexp_replace(regexp_replace(
    translate(lower(normalize(p_text, nfkd)), U&'\0300', U&'\0301'), -- The SMS alphabet has ì, but no í.
    '[:;]''?-?[(/]', U&'\2639', 'g'), '[:;]-?[dp]\M|<3', ' ', 'g'), -- A sad smiley is a word, and a happy one is not.
    -- Remove apostrophes, invisible characters and skin tones.
    '[''`\u2018\u2019\u02bc\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufe0f\ufeff\U0001f3fb-\U0001f3ff]', '', 'g'),
    '([0-9])(min)', '\1 \2', 'g'),
    1), -- "Heeelp" becomes "help".
    '[?\u00bf\u2600-\u27bf\U0001f000-\U0001faff]', ' \& ', 'g') || ' ',
    '[\s.,!"\u00a1\u0964\u2013\u2014\u201c\u201d:;()*/_~#&+-]+', ' ', 'g'))
$$;

comment on function core.reply_words(text) is
'Returns a text in lower case, without harmless punctuation, and with a space after each word. A question mark and each emoji is a word. Unknown letters and signs are kept, so that they make a reply unclear.';
grant execute on function core.reply_words(text) to saferoute_tasks;

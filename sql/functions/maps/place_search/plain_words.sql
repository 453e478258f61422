create or replace function core.plain_words(p_text text) returns text[]
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_text text := lower(left(p_text, 200));
begin
    if octet_length(v_text) > length(v_text) then
        -- Remove accents and vowel points by decomposing the letters, then replace the few letters that do not
        -- decompose.
        v_text := regexp_replace(
            lower(normalize(translate(v_text, '’‘´ʼ', repeat('''', 4)), nfkd)),
            '[\u00ad\u0300-\u036f\u0591-\u05c7\u0640\u064b-\u065f\u093c\u200c\u200d\u3099\u309a]+', '', 'g');
        v_text := replace(replace(replace(replace(translate(v_text, 'øłđðıħ', 'olddih'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th');
    end if;
    if octet_length(v_text) > length(v_text) then
        if strpos(v_text, '丁目') > 0 then
            v_text := replace(core.han_numbers(v_text, '丁目'), '丁目', 'chome ');
        end if;
        -- Chinese and Japanese have no spaces, so each character counts as a word.
        v_text := regexp_replace(core.latin_letters(core.ascii_digits(v_text)), '([\u3040-\u30ff\u3400-\u9fff])', ' \1 ', 'g');
    end if;
    if strpos(v_text, 'chome') > 0 then
        -- The number of a Japanese neighbourhood becomes the word "3chome", which cannot pass for a house number.
        v_text := regexp_replace(v_text, '(?<=[0-9])[ -]chome', 'chome', 'g');
    end if;
    if strpos(v_text, '.') > 0 or strpos(v_text, '''') > 0 then
        -- "N.W." and "John's" are one word each, but "d'Italie" is two.
        v_text := regexp_replace(regexp_replace(v_text, '(?<=\m[a-z])\.(?=[a-z]\M)', '', 'g'), '''s\M', 's', 'g');
    end if;
    return array_remove(
        string_to_array(regexp_replace(v_text, '[^a-z0-9\u00d8-\u060b\u0620-\u1fff\u3040-\ud7ff]+', ' ', 'g'), ' '), '');
end
$$;

comment on function core.plain_words(text) is
'Returns the words of the first 200 characters of a text, without accents, capitals and punctuation, with the digits 0 to 9, and in Latin letters where core.latin_letters knows the script. Names and queries both pass through it.';
grant execute on function core.plain_words(text) to saferoute_api;

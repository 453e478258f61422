create or replace function core.checked_from_name(p_from_name text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text := core.checked_name('from_name', p_from_name, 40);
    -- Normalise the name as phones do when they detect links: read full-width and styled letters as plain ones, drop
    -- invisible characters, and treat every kind of full stop as a dot. People also read "[.]" and " dot " as one.
    v_read text := regexp_replace(
        translate(
            regexp_replace(normalize(v_name, nfkc), '[\u00ad\u034f\u061c\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufe00-\ufe0f\ufeff]', '', 'g'),
            '。', '.'
        ),
        '\s*[[({](\.|dot)[])}]\s*|\s+\.\s*|\s+dot\s+(?=(com|net|org)\M)', '.', 'gi'
    );
    v_words constant text [] := array(
        select w.word from regexp_split_to_table(lower(v_read), '[\s,_]+') as w (word)
        where w.word ~ '[[:alpha:]]{2}' and w.word !~ '^(al|bin|da|das|de|del|den|der|di|do|dos|el|la|van|von)$'
    );
begin
    -- The name is sent to strangers, so reject anything that phones would turn into a link or a number to call.
    if v_read ~* '[/\\:@<>]|xn--' or core.plain_digits(v_read) ~ '([0-9][^[:alpha:]]*){5}' then
        perform core.fail('SR018', 'from_name looks like a link or a phone number. Send only a name.');
    end if;
    if exists (
        select
        from regexp_split_to_table(v_read, '\s+') as w (word)
        cross join lateral (
            select
                substring(p.part from '^[[:alpha:]]+') as ending,
                lag(p.part) over (order by p.place) as before
            from string_to_table(w.word, '.') with ordinality as p (part, place)
        ) as d
        where d.before <> '' and core.makes_link(d.before, d.ending)
    ) then
        perform core.fail('SR018', 'from_name looks like a link. Write a space after the dot.');
    end if;
    -- No rule recognises every threat. These refuse what is plainly a sentence, or speaks to the reader.
    if cardinality(v_words) > 5 or v_read ~ '[?;¿¡]|!.|[[:alpha:]]{5}\.\s' or cardinality(v_words) > 2
        and array_to_string(v_words, ' ') ~ '\m(you|toi|vous|dich|dir|você|voce|तुम|तुम्हें|तुझे)\M'
        and v_read !~ '^([[:upper:]][[:lower:]]+[ -]?){1,3}$'
    then
        perform core.fail('SR018', 'from_name must be a name of at most five words, and not a message');
    end if;
    return v_name;
end
$$;

comment on function core.checked_from_name(text) is
'Validates and returns the name by which a walker introduces themselves to contacts. Strangers read it, so SR018 is raised if it could be taken for a link or a phone number, reads like a message, or is otherwise invalid.';
grant execute on function core.checked_from_name(text) to saferoute_api;

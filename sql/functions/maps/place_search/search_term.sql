create or replace function core.search_term(p_words text[], p_at integer) returns core.search_term
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_word constant text := p_words[p_at];
    v_is_last constant boolean := p_at = cardinality(p_words);
    v_is_number constant boolean := v_word ~ '^[0-9]';
    -- Also try the word joined to the previous word and to the next one, so that "Goethe Str." finds "Goethestraße",
    -- and "bus stop" finds places of the kind busstop.
    v_pairs constant text[] := array_remove(array[p_words[p_at - 1] || v_word, v_word || p_words[p_at + 1]], null);
    v_exact text[] := array[v_word];
    v_synonyms core.search_synonyms;
    v_completions text[];
    v_pair_completions text[];
    v_kinds text[];
    v_similar text[];
    v_is_known boolean;
    v_term core.search_term;
begin
    select
        array(select c from core.completions(v_word, 13) as c),
        array(select c from unnest(v_pairs) as p, core.completions(p, 3) as c where length(p) >= 5 or c = p),
        array(select unnest(s.kinds) from core.search_synonyms as s where s.word = any(v_pairs))
        || array(select w.word::text collate "default" from core.search_words as w where w.word = '#' || v_word)
    into v_completions, v_pair_completions, v_kinds;
    select s.* into v_synonyms from core.search_synonyms as s where s.word = v_word;
    v_is_known := v_completions[1] is not distinct from v_word;
    v_exact := v_exact || v_synonyms.spellings;
    v_kinds := v_kinds || v_synonyms.kinds;
    if v_word like any('{%ae%,%oe%,%ue%}') and length(v_word) > 4 then
        -- Also try ae, oe and ue without the e, because people type "Nuernberger" for "Nürnberger".
        v_exact := v_exact || regexp_replace(v_word, '([aou])e', '\1', 'g');
    elsif v_word ~ '^[0-9]+$' and array_to_string(p_words, ' ') !~ '[0-9](st|nd|rd|th|er)\M' then
        v_exact := v_exact || core.ordinals(v_word);
    elsif v_is_number and not v_is_known and v_word ~ '^[0-9]+[a-z]{1,3}$' then
        v_term.typo := core.any_word(core.ordinals(substring(v_word from '^[0-9]+')));
    end if;
    if v_is_number and ltrim(v_word, '0123456789') in ('st', 'nd', 'rd', 'th') then
        -- Some maps write "17 Avenue" for 17th Avenue.
        v_term.typo := core.tsquery_or(v_term.typo, core.any_word(array[left(v_word, -2)]));
    end if;
    v_term.word := v_word;
    v_term.weight := core.word_weight(v_word, v_synonyms);
    v_term.exact := core.any_word(v_exact);
    v_term.kind_quality := 0.95;
    v_term.prefix_quality := case when v_is_last then 0.85 else 0.8 end;
    v_term.prefix := core.any_word(v_pair_completions);
    v_term.indexed := core.tsquery_or(v_term.exact, v_term.prefix);

    -- Match the word as a prefix too, unless it may be a house number: 12 must not match 120.
    if not v_is_number or cardinality(p_words) = 1 or v_word !~ '^[0-9]+$' and v_is_last then
        v_term.prefix := core.tsquery_or(v_term.prefix, format('''%s'':*', v_word)::tsquery);
        -- If only a few indexed words begin with this prefix, search for those whole words instead. The GIN index can
        -- skip quickly through the entries of a whole word, but must read every entry that matches a prefix.
        v_term.indexed := core.tsquery_or(v_term.indexed, case
            when length(v_word) < 3 and cardinality(p_words) > 1 then null
            when length(v_word) < 3 or cardinality(v_completions) < 13 or v_is_known and not v_is_last
                then core.any_word(v_completions)
            else v_term.prefix
        end);
    end if;

    if not v_is_number and (length(v_word) > 3 or not v_is_known and length(v_word) > 1 and (length(v_word) = 3 or not v_is_last)) then
        v_similar := array(
            select w.word from core.search_words as w
            where w.variants && (core.word_variants(v_word) || v_word) and w.word <> v_word
                -- If the whole query is one short word, its first letter is not corrected: too many words would match.
                and (length(v_word) > 3 or cardinality(p_words) > 1 or left(w.word, 1) = left(v_word, 1))
            order by similarity(w.word, v_word) desc, w.word
            limit 16
        );
        if not v_is_known or length(v_word) > 5 then
            -- Also use the synonyms of corrected or completed words, so that "stret" finds "st", and "farmacy" or
            -- "pharm" finds pharmacies.
            select v_similar || array_agg(x.word) filter (where x.word not like '#%'), v_kinds || array_agg(x.word) filter (where x.word like '#%'),
                case when v_kinds = '{}' then 0.7 else 0.95 end
            into v_similar, v_kinds, v_term.kind_quality
            from core.search_synonyms as s
            cross join lateral unnest(s.spellings || s.kinds) as x (word)
            where s.word = any(v_similar || case when v_is_last and length(v_word) > 3 then v_completions end) and s.word <> v_word;
        end if;
        v_term.typo := core.any_word(v_similar);
        if v_completions = '{}' and v_term.typo is null or substr(v_word, 4) like any('{%str,%strasse,%platz,%weg,%gasse,%allee}') then
            v_term.typo := core.tsquery_or(v_term.typo, core.split_word(v_word));
        end if;
        if v_term.typo is null and v_completions = '{}' and v_is_last and length(v_word) > 5 then
            -- The word may be both misspelt and unfinished, as in "conneti". Choose by trigram similarity among the
            -- words with the same first three letters.
            v_term.typo := core.any_word(array(
                select c from core.completions(left(v_word, 3), 300) as c
                where similarity(left(c, length(v_word) + 1), v_word) >= 0.35 limit 16));
        end if;
    end if;
    v_term.kind := core.any_word(v_kinds);
    v_term.indexed := core.tsquery_or(core.tsquery_or(v_term.indexed, v_term.typo), v_term.kind);
    v_term.is_required := not coalesce(v_synonyms.is_filler, false) and (
        v_is_known or v_is_number or v_pair_completions <> '{}' or cardinality(v_exact) > 1
        or length(v_word) > 2 and (v_completions <> '{}' or v_term.typo is not null) or v_term.kind is not null);
    return v_term;
end
$$;

comment on function core.search_term(text[], integer) is
'Returns the possible meanings of the word at index p_at of a search query, as text search queries: exact spellings, prefixes, typing errors and kinds of place.';
grant execute on function core.search_term(text[], integer) to saferoute_api;

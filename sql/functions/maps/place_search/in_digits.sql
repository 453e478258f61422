create or replace function core.in_digits(p_words text[]) returns text[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_conjunctions constant text[] := '{and,y,e,et}';
    v_result text[] := '{}';
    v_word record;
    v_before text;
    v_may_join boolean;
    v_number integer; -- The number that the next word may continue.
    v_number_at integer;
begin
    if not exists (select from core.number_words as n where n.word = any(p_words)) then
        return p_words;
    end if;
    for v_word in
        select w.word, w.at, n.number, n.is_english_ordinal, n.is_ambiguous
        from unnest(p_words) with ordinality as w (word, at)
        left join core.number_words as n on n.word = w.word and n.word = any(p_words)
        order by w.at
    loop
        v_before := p_words[v_word.at - 1];
        -- "Treinta y dos" is one number, but "Rua Vinte dos Olivais" has an article.
        v_may_join := not v_word.is_ambiguous or v_word.number >= 100 or v_before = any(v_conjunctions);
        if v_may_join and core.joined_number(v_number, v_word.number) is not null then
            v_number := core.joined_number(v_number, v_word.number);
        elsif not v_word.is_ambiguous
            or v_word.is_ambiguous and core.is_number_here(v_before, v_word.word, p_words[v_word.at + 1:]) then
            v_number := v_word.number;
            v_number_at := cardinality(v_result) + 1;
        else
            v_result := v_result || v_word.word;
            v_number := case when v_word.word = any(v_conjunctions) and v_number >= 20 then v_number end;
            continue;
        end if;
        v_result := v_result[:v_number_at - 1]
            || to_char(v_number, case when v_word.is_english_ordinal then 'FM99999th' else 'FM99999' end);
        v_number := case when not v_word.is_english_ordinal then v_number end;
    end loop;
    return v_result;
end
$$;

comment on function core.in_digits(text[]) is
'Writes the numbers among core.plain_words in digits: "twenty first street" becomes "21st street", and "rua vinte e '
'cinco de abril" becomes "rua 25 de abril".';
grant execute on function core.in_digits(text[]) to saferoute_api;

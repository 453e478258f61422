create or replace function core.word_variants(p_word text) returns text[]
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_variants text[] := array[p_word];
begin
    if length(p_word) not between 3 and 40 or strpos('0123456789#', left(p_word, 1)) > 0 then
        return '{}';
    end if;
    for v_at in 1..length(p_word) loop
        v_variants := v_variants || overlay(p_word placing '' from v_at for 1);
    end loop;
    return v_variants;
end
$$;

comment on function core.word_variants(text) is
'Returns the word itself and every form of it with one letter deleted. Two words that differ by one typing error share a variant, which is how the search corrects spelling. Numbers and very short or long words have no variants.';
grant execute on function core.word_variants(text) to saferoute_api;

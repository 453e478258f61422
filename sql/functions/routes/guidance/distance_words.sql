create or replace function core.distance_words(p_words jsonb, p_units text, p_metres float8) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    v_amount constant float8 := case p_units when 'metric' then p_metres else p_metres / 0.3048 end;
begin
    if p_units = 'imperial' and v_amount > 1000 then
        return format(p_words ->> 'miles', replace(core.rounded(v_amount / 5280, 0.1)::text, '.', p_words ->> 'decimal mark'));
    end if;
    return format(
        p_words ->> case p_units when 'metric' then 'metres' else 'feet' end,
        core.rounded(v_amount, case when v_amount < 200 then 10 when v_amount < 1000 then 50 else 100 end));
end
$$;

comment on function core.distance_words(jsonb, text, float8) is
'Rounds a distance and returns it in words for a spoken instruction, such as "250 metres" or, with imperial units, "300 feet" or "0.4 miles". p_words holds the phrases of one language.';
grant execute on function core.distance_words(jsonb, text, float8) to saferoute_api;

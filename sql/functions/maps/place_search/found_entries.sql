create or replace function core.found_entries(p_query text, p_only tsquery, p_lon float8, p_lat float8)
returns table (
    entry core.search_entries, score float8, number_words text[], number_score float8, is_exact boolean,
    other_words text[], is_whole_name boolean
)
language plpgsql stable parallel safe security invoker rows 30
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    -- Of "Eight Mile Road" and "8 Mile Road", the one that was typed comes first.
    v_penalty constant float8 := 0.01;
    v_in_digits text;
    v_numbers text[];
begin
    if core.name_in_digits(p_query) is null then
        return query select * from core.ranked_entries(p_query, p_only, p_lon, p_lat);
        return;
    end if;
    -- Keep the commas, because the words after one are optional.
    select string_agg(coalesce(core.name_in_digits(p.part), p.part), ', ' order by p.n) into v_in_digits
    from string_to_table(p_query, ',') with ordinality as p (part, n);
    v_numbers := array(
        select unnest(core.ordinals(d.digits) || d.digits)
        from (
            select unnest(core.plain_words(v_in_digits))
            except all
            select unnest(core.plain_words(p_query))
        ) as w (word)
        cross join lateral rtrim(w.word, 'stndrh') as d (digits)
    );
    return query
    select r.*
    from (
        select * from core.ranked_entries(p_query, p_only, p_lon, p_lat)
        union all
        -- The number must be in the name, or "Eight Mile Road" would find house 8 of Mile Road.
        select d.entry, d.score - v_penalty, d.number_words, d.number_score, d.is_exact, d.other_words, d.is_whole_name
        from core.ranked_entries(
            v_in_digits, coalesce(p_only && core.any_word(v_numbers), core.any_word(v_numbers)), p_lon, p_lat
        ) as d
        where v_numbers <> '{}'
    ) as r
    order by r.score - core.distance_penalty(core.flat_distance(p_lon, p_lat, (r.entry).lon, (r.entry).lat)) desc
    limit 30;
end
$$;

comment on function core.found_entries(text, tsquery, float8, float8) is
'Returns the core.ranked_entries for a query as it was typed, and for its core.name_in_digits.';
grant execute on function core.found_entries(text, tsquery, float8, float8) to saferoute_api;

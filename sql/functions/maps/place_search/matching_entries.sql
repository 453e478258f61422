create or replace function core.matching_entries(p_terms core.search_term[], p_only tsquery, p_lon float8, p_lat float8)
returns core.search_entries[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_count constant integer := cardinality(p_terms);
    v_term core.search_term;
    v_has_letters boolean := false;
    v_has_distinctive boolean := false;
    v_required core.search_term[] := '{}';
    v_numbered tsquery;
    v_size integer;
    v_distinctive_words integer;
    v_query tsquery;
    v_found core.search_entries[] := '{}';
begin
    foreach v_term in array p_terms loop
        v_has_letters := v_has_letters or v_term.is_required and v_term.word !~ '^[0-9]+([a-z][0-9]*)?$';
        v_has_distinctive := v_has_distinctive or v_term.is_required and v_term.weight >= 2;
    end loop;
    for v_at in 1..v_count loop
        v_term := p_terms[v_at];
        -- Do not require optional words, a last word of one or two letters (it may be unfinished), or a letter after a
        -- number (it may belong to the house number).
        continue when v_count > 1 and (
            not v_term.is_required
            or v_at = v_count and octet_length(v_term.word) <= 2 and v_term.word ~ '^[a-z]+$' and v_required <> '{}'
            or v_has_distinctive and p_terms[v_at - 1].word ~ '^[0-9]+$'
                and (v_term.word in ('bis', 'ter') or length(v_term.word) = 1 and v_term.word ~ '^[a-z]+$'));
        if v_term.word ~ '^[0-9]' then
            v_numbered := v_term.indexed;
        end if;
        -- A number in the query may be a house number instead of part of a name, so let every street entry (tag
        -- #street) satisfy it.
        if v_has_letters and v_term.word ~ '^[0-9]+(?!st|nd|rd|th|er)([a-z]{0,3}|([a-z][0-9]{1,3})+)$' then
            v_term.indexed := v_term.indexed || core.any_word('{#street}');
        end if;
        v_required := v_required || v_term;
    end loop;
    v_size := cardinality(v_required);
    -- Relax the query step by step. Attempt 0 uses all words, attempts 1 to v_size each leave out one word, and later
    -- attempts drop more and more words from the end.
    for v_attempt in 0..greatest(v_size, 2 * v_size - 2) loop
        v_query := null;
        v_has_distinctive := false;
        v_distinctive_words := 0;
        for v_at in 1..least(v_size, case when v_attempt > v_size then 2 * v_size - 1 - v_attempt end) loop
            continue when v_at = v_attempt;
            v_query := coalesce(v_query && v_required[v_at].indexed, v_required[v_at].indexed);
            v_has_distinctive := v_has_distinctive or v_required[v_at].weight >= 2 or v_required[v_at].word ~ '^[0-9]+[a-z]{2}$';
            v_distinctive_words := v_distinctive_words + (v_required[v_at].weight >= 2)::integer;
        end loop;
        continue when v_query is null or v_attempt > 0 and not v_has_distinctive;
        v_query := coalesce(v_query && p_only, v_query);
        v_found := v_found || core.search_candidates(v_query, p_lon, p_lat, v_count, v_distinctive_words > 1);
        if v_has_letters and not v_has_distinctive and v_numbered is not null then
            -- Search again, requiring the number to be in the name. In the search above, a query such as "14 st"
            -- matches every street, and only some of the matches are returned, so 14th Street may be missing.
            v_found := v_found || core.search_candidates(v_query && v_numbered, p_lon, p_lat, v_count, false);
        end if;
        exit when v_attempt = 0 and cardinality(v_found) > 0;
    end loop;
    return v_found;
end
$$;

comment on function core.matching_entries(core.search_term[], tsquery, float8, float8) is
'Returns the search entries that have all required words of a query and, if p_only is given, the tags in p_only. If no entry matches, it retries with each word left out in turn, and then with more and more words dropped from the end.';
grant execute on function core.matching_entries(core.search_term[], tsquery, float8, float8) to saferoute_api;

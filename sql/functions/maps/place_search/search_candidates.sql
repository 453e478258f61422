create or replace function core.search_candidates(
    p_query tsquery, p_lon float8, p_lat float8, p_word_count integer, p_is_specific boolean
) returns core.search_entries[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Estimate the number of matches from a sample first, because a GIN scan reads every match before it returns any,
    -- even with a LIMIT. One entry in 256 has the tag !sample, and a search that requires such a rare tag is fast. If
    -- three or more sampled entries match, the query has too many matches to read them all.
    v_found core.search_entries[] := array(
        select e from core.search_entries as e
        where not p_is_specific and e.words @@ (p_query && core.any_word('{!sample}')) limit 10);
    v_is_broad constant boolean := cardinality(v_found) >= 3 and p_lon is not null;
    v_major constant tsquery := core.any_word('{!major}');
    v_length constant tsquery := core.any_word(array['=' || p_word_count]);
    v_same_length tsquery;
    v_near core.search_entries[];
    v_per_degree integer;
    v_cells tsquery;
begin
    if not v_is_broad then
        v_found := array(select e from core.search_entries as e where e.words @@ p_query limit 401);
        if cardinality(v_found) <= 80 then
            return v_found;
        elsif cardinality(v_found) <= 400 then
            -- All matches are in memory, so choosing among them is faster than scanning the index again.
            return array(select e from unnest(v_found) as e where e.words @@ v_major limit 20)
                || array(select e from unnest(v_found) as e where e.words @@ v_length limit 20)
                || array(select e from unnest(v_found) as e order by core.flat_distance(p_lon, p_lat, e.lon, e.lat) limit 40);
        end if;
    end if;
    v_same_length := p_query && v_length;
    if v_is_broad then
        v_same_length := v_same_length && core.cells_around(p_lon, p_lat, 50);
    end if;
    v_found := v_found[:10]
        || array(select e from core.search_entries as e where e.words @@ (p_query && v_major) limit 20)
        || array(select e from core.search_entries as e where e.words @@ v_same_length limit 20);
    if p_lon is null then
        return v_found;
    end if;
    foreach v_per_degree in array '{250,50,10}'::integer[] loop
        v_cells := core.cells_around(p_lon, p_lat, v_per_degree);
        v_near := array(
            select s.e
            from (select e from core.search_entries as e where e.words @@ (p_query && v_cells) limit 1000) as s
            order by core.flat_distance(p_lon, p_lat, (s.e).lon, (s.e).lat)
            limit 30);
        v_found := v_found || v_near;
        exit when cardinality(v_near) >= 10;
    end loop;
    return v_found;
end
$$;

comment on function core.search_candidates(tsquery, float8, float8, integer, boolean) is
'Returns the search entries that match a query. If there are more than 80, it returns only a selection: the entries nearest to the position, major places, and entries whose name has p_word_count words. If p_is_specific is true, it skips the preliminary estimate of the number of matches, which costs as much as the search itself.';
grant execute on function core.search_candidates(tsquery, float8, float8, integer, boolean) to saferoute_api;

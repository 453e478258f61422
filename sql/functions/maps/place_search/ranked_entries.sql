create or replace function core.ranked_entries(p_query text, p_only tsquery, p_lon float8, p_lat float8)
returns table (
    entry core.search_entries, score float8, number_words text[], number_score float8, is_exact boolean, other_words text[],
    is_whole_name boolean
)
language plpgsql stable parallel safe security invoker rows 30
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_words constant text[] := (core.plain_words(p_query))[:12];
    v_plain constant text := array_to_string(v_words, ' ');
    -- Count the words before the first comma that does not follow a leading house number. Later words are usually the
    -- city and the postcode, so they are optional and weigh half.
    v_main_words constant integer := case when p_query like '%,%' then cardinality(core.plain_words(substring(
        p_query from '^(?: *(?:[a-z]{1,2}-?)?[0-9](?:[0-9/. -]|bis|ter|quater|[a-zа-я](?![a-zа-я]))*,)*[^,]{3,}'))) end;
    v_main_weight float8 := 0;
    v_numbers integer := 0;
    v_areas constant text[] := '{town,village,hamlet,suburb,quarter,neighbourhood,city_block,square,residential}';
    v_terms core.search_term[] := '{}';
    v_term core.search_term;
    v_total float8 := 0;
    v_found core.search_entries[];
begin
    if coalesce(v_plain, '') = '' then
        return;
    end if;
    for v_at in 1..cardinality(v_words) loop
        v_term := core.search_term(v_words, v_at);
        if v_at > v_main_words then
            v_term.weight := v_term.weight / 2;
            v_term.is_required := false;
        -- The second part of a house number, as in "8-5", is in no name, so it need not match.
        elsif v_numbers = 0 or ltrim(v_term.word, '0123456789') <> '' then
            v_main_weight := v_main_weight + v_term.weight;
        end if;
        if v_term.word ~ '^[0-9]' then
            v_numbers := v_numbers + 1;
        end if;
        v_total := v_total + v_term.weight;
        v_terms := v_terms || v_term;
    end loop;
    v_found := core.matching_entries(v_terms, p_only, p_lon, p_lat);
    return query
    with terms as materialized (
        select t.*, t.word ~ '^[1-9][0-9]{0,5}(?!st|nd|rd|th|er)([a-z]{0,3}|([a-z][0-9]{1,3})+)$' as may_be_house_number
        from unnest(v_terms) with ordinality as t
    ),

    scored as (
        select
            row(e.*)::core.search_entries as e,
            case
                -- If the query names only a kind of place, such as "pharmacy", score by the kind alone, unless the
                -- entry's name equals the query.
                when m.is_kind and (m.in_name < e.weight or m.kind_quality > 0.9 and e.plain_name <> v_plain) then 0.75 * m.kind_quality + 0.22
                else 0.75 * (m.quality + h.weight * 0.8) / v_total + 0.2 * least(1, m.in_name / e.weight)
                    + 0.03 * similarity(e.plain_name, v_plain) + 0.02 * e.importance
                    -- Lower the score of a street name that occurs only in addresses. Such a name is often that of a
                    -- building, and the building's own search entry should rank first.
                    - case when e.kind = 'street' and e.street_number is null and h.weight = 0 then 0.03 else 0 end
            end as score,
            case when h.weight > 0 or e.kind = any(v_areas) then v_words[m.number_at:] end as number_words,
            m.is_exact, m.other_words, m.in_name >= e.weight as is_whole_name
        from (select distinct on (f.entry_id) f.* from unnest(v_found) as f) as e
        cross join lateral (
            select
                sum(t.weight * greatest(q.in_name, q.as_kind, q.in_context)) as quality,
                coalesce(sum(t.weight) filter (where greatest(q.in_name, q.as_kind, q.in_context) > 0), 0) as matched,
                coalesce(sum(t.weight) filter (where q.in_name > 0), 0) as in_name,
                bool_and(q.as_kind > 0 or t.weight < 0.5) and bool_or(q.as_kind > 0) as is_kind,
                min(q.as_kind) filter (where q.as_kind > 0) as kind_quality,
                bool_and(q.in_name > 0.75) as is_exact,
                array_agg(t.word) filter (where greatest(q.in_name, q.in_context) = 0 and t.word !~ '^[0-9]') as other_words,
                min(t.ordinality::integer) filter (where t.may_be_house_number and q.in_name = 0) as number_at
            from terms as t
            cross join lateral (
                select
                    case
                        when e.words @@ t.exact then case
                            when v_numbers > 1 and e.kind = 'street' and t.may_be_house_number
                                then core.number_in_name(v_words, t.ordinality::integer, e.plain_name)
                            else 1
                        end
                        when e.words @@ t.prefix then t.prefix_quality
                        when e.words @@ t.typo then 0.7
                        else 0
                    end as in_name,
                    case when e.words @@ t.kind then t.kind_quality else 0 end as as_kind,
                    case when e.context @@ t.exact or e.context @@ t.prefix then 0.7 else 0 end as in_context
                offset 0
            ) as q
        ) as m
        cross join lateral (
            select case when e.kind = 'street' and m.number_at is not null then v_terms[m.number_at].weight else 0 end as weight
        ) as h
        where m.matched + h.weight >= least(v_total / 2, v_main_weight)
            -- An entry that matches only by its kind must lie within 50 km, so that "pharmacy" finds none in another
            -- city.
            and (m.in_name > 0 and not m.is_kind or m.kind_quality > 0 and (
                e.plain_name = v_plain or coalesce(core.flat_distance(p_lon, p_lat, e.lon, e.lat) < 50000, true)))
    )

    select s.e, s.score::float8, s.number_words, 0.75 * 0.2 / v_total, s.is_exact, s.other_words, s.is_whole_name
    from scored as s
    order by s.score - core.distance_penalty(core.flat_distance(p_lon, p_lat, (s.e).lon, (s.e).lat)) desc
    limit 30;
end
$$;

comment on function core.ranked_entries(text, tsquery, float8, float8) is
'Returns the 30 best search entries for a query. If p_only is given, only entries with those tags are considered. A perfect match scores about 1, before core.distance_penalty is subtracted. For a street or an area, number_words are the words of the query from the house number onwards, and number_score is the bonus to add if that house number exists. is_exact means that every word matched without a spelling correction. other_words are the words, apart from numbers, that are neither in the entry''s name nor in its address or city. is_whole_name means that the query has every word of the name.';
grant execute on function core.ranked_entries(text, tsquery, float8, float8) to saferoute_api;

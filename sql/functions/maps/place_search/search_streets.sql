create or replace function core.search_streets(p_query text, p_city text, p_near geometry) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_words constant text[] := core.plain_words(p_query);
    v_city_id integer;
    v_query tsquery;
begin
    if p_city is not null then
        select c.city_id into v_city_id from core.cities as c where c.name = p_city;
        if not found then
            perform core.fail('SR018', format('There is no city %L. /rpc/cities lists the imported cities.', left(p_city, 40)));
        end if;
    end if;
    if coalesce(cardinality(v_words), 0) = 0 then
        return '[]';
    end if;
    -- Building the query from text is safe, because core.plain_words leaves only letters and digits, so no word can
    -- contain a tsquery operator.
    v_query := (select string_agg(format('''%s'':*', w.word), ' & ') from unnest(v_words) as w (word))::tsquery;
    return (
        with
        literal as materialized (
            select n.city_id, n.name, n.number from core.first_streets(v_query, v_city_id, p_near) as n
        ),

        matches as (
            select l.city_id, l.name, l.number, 2 as score from literal as l
            union all
            -- Add matches with a corrected spelling only if no street matches as typed.
            select (r.entry).city_id, (r.entry).name, (r.entry).street_number, round(r.score::numeric, 1)
            from core.found_entries(
                p_query, core.any_word('{#street}') && core.any_word(array[coalesce('%' || v_city_id, '#street')]),
                st_x(p_near), st_y(p_near)
            ) as r
            where r.is_exact or not exists (select from literal)
        )

        select coalesce(json_agg(s.street order by s.score desc, s.distance_m, s.length_m desc, s.name, s.number), '[]')
        from (
            select
                m.score, n.name, n.number, n.length_m, d.distance_m,
                json_build_object(
                    'name', n.name,
                    'city', c.name,
                    'lon', round(st_x(n.place)::numeric, 6),
                    'lat', round(st_y(n.place)::numeric, 6),
                    'bounds', core.bounds_array(n.bounds),
                    'length_m', round(n.length_m),
                    'distance_m', round(d.distance_m)
                ) as street
            from (select a.city_id, a.name, a.number, max(a.score) as score from matches as a group by 1, 2, 3) as m
            inner join core.named_streets as n on n.city_id = m.city_id and n.name = m.name and n.number = m.number
            inner join core.cities as c on c.city_id = n.city_id
            cross join lateral (select st_distancesphere(n.place, p_near) as distance_m) as d
            order by m.score desc, d.distance_m, n.length_m desc, n.name, n.number
            limit 20
        ) as s
    );
end
$$;

comment on function core.search_streets(text, text, geometry) is
'Returns at most 20 streets that match p_query, from all cities if p_city is null. Streets come first if every word of the query is the beginning of a word in their name. The matches of core.ranked_entries follow. Ties go to the street nearest to p_near (EPSG:4326), or to the longest if p_near is null.';
grant execute on function core.search_streets(text, text, geometry) to saferoute_api;

create or replace function core.crossings(p_query text, p_lon float8, p_lat float8) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 5
set search_path = core, public, pg_temp
as $$
declare
    v_sides constant text[] := regexp_split_to_array(
        regexp_replace(p_query, '^\s*(corner of|esquina( de| da| do)?|angle( de)?|ecke)\s', '', 'i'),
        '\s*[&/@]\s*|\s+(and|at|x|y|con|esquina|esq\.?|et|angle|und|ecke|e|com|और)\s+', 'i');
    v_streets constant tsquery := core.any_word('{#street}');
    v_one text;
    v_other text;
begin
    -- Try splitting at each separator, because a street's own name may contain one, as in "Ortega y Gasset y Serrano".
    for v_cut in 1..least(cardinality(v_sides) - 1, 3) loop
        v_one := array_to_string(v_sides[:v_cut], ' ');
        v_other := array_to_string(v_sides[v_cut + 1:], ' ');
        -- Skip addresses that look like crossings, such as "1400 E Pratt St" and "12/3 High St".
        continue when v_one ~ '^[0-9\s]*$' and p_query ~* '^[0-9\s]*(e\s|/)';
        return query
        with sides as materialized (
            select x.side, s.city_id, s.name, s.bounds, r.score
            from (values (1, v_one), (2, v_other)) as x (side, query)
            cross join lateral (select * from core.found_entries(x.query, v_streets, p_lon, p_lat) limit 10) as r
            inner join core.named_streets as s
                on s.city_id = (r.entry).city_id and s.name = (r.entry).name and s.number = (r.entry).street_number
            where r.number_words is null
        )

        select a.city_id, a.name || ' & ' || b.name, 'crossing', st_x(c.corner), st_y(c.corner), null, null, null,
            0.6 + 0.2 * (a.score + b.score)
        from sides as a
        inner join sides as b on b.side = 2 and b.city_id = a.city_id and b.name <> a.name and b.bounds && a.bounds
        cross join lateral (
            select v.corner
            from core.road_edges as e
            cross join lateral (values (e.source, st_startpoint(e.geom)), (e.target, st_endpoint(e.geom))) as v (vertex_id, corner)
            where e.geom && st_intersection(st_expand(a.bounds, 1e-5), st_expand(b.bounds, 1e-5))
                and e.city_id = a.city_id and e.name in (a.name, b.name)
            group by v.vertex_id, v.corner
            having min(e.name) <> max(e.name)
            order by v.vertex_id
            limit 4
        ) as c
        where a.side = 1;
    end loop;
end
$$;

comment on function core.crossings(text, float8, float8) is
'Returns the crossings of the two streets in a query such as "Georgia and Upshur". The separator may be &, /, @, or a word for "and" or "corner" in any of the six languages.';
grant execute on function core.crossings(text, float8, float8) to saferoute_api;

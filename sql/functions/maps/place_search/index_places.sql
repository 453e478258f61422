create or replace function core.index_places(p_city_id integer) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
set enable_nestloop = 'off'
set work_mem = '32MB'
as $$
declare
    v_city record;
    v_city_words text[];
begin
    select f.* into strict v_city from core.cities as c, core.city_facts(c) as f where c.city_id = p_city_id;
    v_city_words := core.plain_words(v_city.display_name);
    delete from core.search_entries as e where e.city_id = p_city_id;
    with
    other_names as (
        select o.name, array_agg(o.other_name) as names from core.other_street_names as o where o.city_id = p_city_id group by o.name
    ),

    area_names as (
        select core.plain_words(p.name) as words, max(p.other_names) as names
        from core.places as p
        where p.city_id = p_city_id and p.kind in ('village', 'hamlet', 'suburb', 'quarter', 'neighbourhood')
        group by words
    ),

    streets as (select s.* from core.named_streets as s where s.city_id = p_city_id),

    sources (street_number, geom, importance, kind, name, address, names) as (
        select s.number, s.place, least(0.9, 0.5 + s.length_m / 5000), 'street', s.name, null, s.name || o.names
        from streets as s
        left join other_names as o on o.name = s.name
        union all
        -- Also index street names that occur only in addresses. They may name an area, a square, a street that cannot
        -- be walked, or a street in another spelling.
        select null, a.geom, 0.2, 'street', a.street, null, a.street || n.names
        from (
            select a.street collate "default", (array_agg(a.geom))[1]
            from core.addresses as a
            where a.city_id = p_city_id and not exists (select from streets as s where s.name = a.street)
            group by a.street
        ) as a (street, geom)
        left join area_names as n on n.words = core.plain_words(a.street)
        union all
        select
            null, p.geom,
            case
                when p.kind in ('city', 'town', 'station') then 1
                when p.kind in ('village', 'suburb', 'quarter', 'neighbourhood', 'hospital', 'university', 'park', 'square') then 0.7
                when p.kind in ('bus_stop', 'tram_stop', 'subway_entrance', 'parking', 'bicycle_rental', 'city_block') then 0
                else 0.3
            end,
            p.kind, coalesce(p.name, initcap(replace(p.kind, '_', ' '))),
            core.address_text(p.street, p.house_number, v_city.country), coalesce(p.name, '') || p.other_names
        from core.places as p
        -- Help points change between imports, and this index would keep those that are gone.
        where p.city_id = p_city_id and p.kind <> 'help_point'
    ),

    added as (
        insert into core.search_entries (
            city_id, street_number, lon, lat, importance, weight, kind, name, street_address, plain_name, words, context)
        select
            p_city_id, s.street_number, st_x(s.geom), st_y(s.geom),
            -- Halve the importance of an alternative name, so that a place whose main name matches the query ranks
            -- higher.
            case when n.is_main then s.importance else s.importance / 2 end,
            (
                select coalesce(sum(core.word_weight(w, k.synonyms)), 1)
                from unnest(n.words) as w
                -- With the subquery as its argument, core.word_weight would not be inlined.
                cross join lateral (select (select y from core.search_synonyms as y where y.word = w) offset 0) as k (synonyms)
            ),
            s.kind, s.name, s.address, array_to_string(n.words, ' '),
            array_to_tsvector(array_remove(n.words || array[
                '#' || replace(s.kind, '_', ''), '=' || cardinality(n.words), '%' || p_city_id,
                case when s.importance >= 0.6 then '!major' end,
                case when hashtext(n.words::text || st_x(s.geom)) % 256 = 0 then '!sample' end,
                core.search_cell(st_x(s.geom), st_y(s.geom), 250),
                core.search_cell(st_x(s.geom), st_y(s.geom), 50),
                core.search_cell(st_x(s.geom), st_y(s.geom), 10)
            ], null)),
            array_to_tsvector(v_city_words || core.plain_words(s.address))
        from sources as s
        cross join lateral (
            select core.plain_words(f.name) as words, bool_or(f.is_main) as is_main
            from unnest(s.names) with ordinality as u (name, n)
            cross join lateral (
                values (u.name, u.n = 1), (case when s.kind = 'street' then core.name_in_digits(u.name) end, false)
            ) as f (name, is_main)
            where f.name is not null
            group by 1
        ) as n
        returning kind, plain_name
    )

    insert into core.search_words (word, variants)
    select w.word, core.word_variants(w.word)
    from (
        select distinct unnest(string_to_array(a.plain_name, ' ') || ('#' || replace(a.kind, '_', ''))) collate "C" from added as a
    ) as w (word)
    order by w.word -- Similar words share pages of both indexes.
    on conflict (word) do nothing;
    -- Flush the GIN pending lists now, because every search would otherwise read them in full until the next vacuum.
    perform gin_clean_pending_list('core.search_entries_words'), gin_clean_pending_list('core.search_words_variants');
end
$$;

comment on function core.index_places(integer) is
'Rebuild the search entries of a city from its named streets, places and addresses.';

create or replace function core.named_places(p_query text, p_lon float8, p_lat float8, p_language text) returns setof core.found_place
language plpgsql stable parallel safe security invoker rows 30
set search_path = core, public, pg_temp
as $$
declare
    v_match record;
    v_entry core.search_entries;
    v_number integer;
    v_typed text;
    v_city_id integer;
    v_country text;
    v_numbering text;
    v_other_street text;
    v_neighbour geometry;
    v_streets integer := 0;
    v_missing core.found_place[] := '{}';
    v_has_number text[] := '{}';
begin
    for v_match in select * from core.found_entries(p_query, null, p_lon, p_lat) loop
        v_entry := v_match.entry;
        if v_match.number_words is null then
            return next row(
                v_entry.city_id, v_entry.name, v_entry.kind, v_entry.lon, v_entry.lat, v_entry.street_address, null, null, v_match.score
            )::core.found_place;
            continue;
        end if;
        continue when v_entry.kind = 'street' and v_streets = 10;
        v_typed := core.typed_house_number(p_query, v_match.number_words, v_match.other_words);
        if v_entry.kind <> 'street' then
            v_missing := v_missing || row(
                v_entry.city_id, v_entry.name, v_entry.kind, v_entry.lon, v_entry.lat, v_entry.street_address,
                v_typed, core.search_notice(p_language, 'only the area', v_typed), v_match.score
            )::core.found_place;
            continue;
        end if;
        v_streets := v_streets + 1;
        v_number := substring(v_match.number_words[1] from '^[0-9]+');
        if v_entry.city_id is distinct from v_city_id then
            select c.city_id, (core.city_facts(c)).country into v_city_id, v_country
            from core.cities as c where c.city_id = v_entry.city_id;
            v_numbering := core.house_numbering(v_country);
        end if;
        -- A word such as "Close" was typed in place of a word of the name, such as "Road". The names of Japanese
        -- neighbourhoods differ so little that every word counts.
        v_other_street := case when not v_match.is_whole_name and (v_country = 'JP' or v_match.other_words is not null and exists (
            select from core.search_synonyms as y where y.word = any(v_match.other_words) and length(y.word) > 1 and y.spellings <> '{}'
        )) then core.search_notice(p_language, 'other street', v_entry.name) end;
        return query
        with houses as materialized (
            select
                a.city_id, a.street, a.house_number, a.geom,
                core.house_number_fit(a.house_number, v_typed, v_match.number_words, v_numbering) as fit
            from core.addresses as a
            where a.city_id = v_entry.city_id and a.street = v_entry.name collate "C"
                -- Only the first of two numbers is indexed, so the second is looked for along the whole street.
                and a.number >= case when v_numbering = 'second' then 0 else v_number end
                and a.number <= case when v_numbering = 'second' then 999999 else v_number end
                and (a.number = v_number or substring(ltrim(split_part(a.house_number, '/', 2)) from '^[0-9]+') = v_number::text)
                -- Skip addresses that are far from this street. They belong to another street of the same name, which
                -- has its own entry.
                and not exists (
                    select from core.named_streets as s
                    where s.city_id = a.city_id and s.name = v_entry.name and s.number = v_entry.street_number
                        and not st_expand(s.bounds, 0.01) && a.geom
                )
        )

        select
            h.city_id, core.address_text(h.street collate "default", h.house_number, v_country), 'address',
            st_x(h.geom), st_y(h.geom), coalesce(s.instead, s.typed), m.missing,
            nullif(concat_ws(' ',
                v_other_street, core.search_notice(p_language, 'other number', m.missing, h.house_number),
                case when h.fit = 0.75 then core.search_notice(p_language, 'part of the number', v_typed) end,
                core.search_notice(p_language, 'other village', s.instead, s.typed)), ''),
            v_match.score + v_match.number_score * h.fit + case when s.typed is not null and s.instead is null then 0.15 else 0 end
        from houses as h
        cross join lateral core.typed_settlement(h.geom, v_match.other_words) as s
        cross join (select case when max(o.fit) <= 0.7 then v_typed end from houses as o) as m (missing)
        order by h.fit desc, h.house_number
        limit 20;
        if found then
            v_has_number := v_has_number || v_entry.name;
            continue;
        end if;
        select a.geom into v_neighbour
        from core.named_streets as s
        inner join core.addresses as a on a.city_id = s.city_id and a.street = s.name collate "C" and a.geom && st_expand(s.bounds, 0.001)
        where s.city_id = v_entry.city_id and s.name = v_entry.name and s.number = v_entry.street_number
            and a.number between v_number - 100 and v_number + 100
        order by abs(a.number - v_number)
        limit 1;
        v_missing := v_missing || row(
            v_entry.city_id, v_entry.name, 'street', coalesce(st_x(v_neighbour), v_entry.lon), coalesce(st_y(v_neighbour), v_entry.lat),
            null, v_typed, core.search_notice(p_language, 'only the street', v_typed), v_match.score
        )::core.found_place;
    end loop;
    -- Report a missing house number only if no street of that name has it, because the map may split one street into
    -- several entries.
    return query select m.* from unnest(v_missing) as m where m.name <> all(v_has_number);
end
$$;

comment on function core.named_places(text, float8, float8, text) is
'Returns the streets, addresses and places that match a query. If the map has the house number only with another letter or suffix, that address is returned with a notice. If it lacks the number, the street is returned with a notice, at the closest known number if there is one within 100, and so is an area. An address also has a notice if its street or its village is not the one that was typed.';
grant execute on function core.named_places(text, float8, float8, text) to saferoute_api;

create or replace function core.usual_publisher(p_city_id integer, p_header text[]) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(
    (
        select l.publisher from core.crime_loads as l
        where l.city_id = p_city_id and l.publisher is not null and array_remove(l.header, '') = array_remove(p_header, '')
        order by l.load_id desc limit 1
    ),
    (select btrim(regexp_replace(lower(c.name), '[^[:alnum:]]+', '-', 'g'), '-') || '-police' from core.cities as c where c.city_id = p_city_id)
)
$$;

comment on function core.usual_publisher(integer, text[]) is
'Returns the default source name for a crime file. This is the source of the city''s last file with the same header, or else a name derived from the city. A newer download of the same data then replaces the older download instead of being counted twice.';

create or replace function core.street_spellings(p_city_id integer, p_written text[]) returns table (written text, street text)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
set enable_nestloop = 'off'
set jit = 'off'
as $$
with
streets (name) as materialized (select distinct coalesce(e.name, e.sidewalk_of) from core.road_edges as e where e.city_id = p_city_id),

unknown (name) as materialized (select unnest(p_written) except select s.name from streets as s),

names as materialized (
    select n.name, n.street, w.words, array(
        select u.word from unnest(w.words) as u (word)
        where u.word collate "C" not in (select y.word from core.search_synonyms as y where y.spellings <> '{}')
    ) as stem
    from (
        select u.name, null from unknown as u
        union all
        select s.name, s.name from streets as s
        union all
        select o.other_name, o.name from core.other_street_names as o where o.city_id = p_city_id
    ) as n (name, street)
    cross join lateral core.plain_words(n.name) as w (words)
    where exists (select from unknown)
)

select distinct on (a.name) a.name, s.street
from names as a
inner join names as s on s.stem = a.stem and cardinality(s.words) = cardinality(a.words)
where a.street is null and s.street is not null and (
    select bool_and(p.one = p.other or exists (
        select from core.search_synonyms as y where y.word = p.one collate "C" and p.other = any(y.spellings)))
    from unnest(a.words, s.words) as p (one, other))
order by a.name, s.name <> s.street, s.street
$$;

comment on function core.street_spellings(integer, text[]) is
'Returns the map''s name for each street that addresses write differently: abbreviated, without accents or capitals, or by another of its names.';

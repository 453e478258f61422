create or replace function core.crime_sources(p_city_id integer) returns setof text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select v.source from core.crime_coverage as v where v.city_id = p_city_id and v.source <> 'people'
union
select l.source from core.crime_loads as l where l.city_id = p_city_id
order by 1
$$;

comment on function core.crime_sources(integer) is
'Returns the sources whose crime files were imported for a city, including sources whose rows were all rejected.';

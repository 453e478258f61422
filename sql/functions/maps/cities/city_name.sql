create or replace function core.city_name(p_name text) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(
    (select c.name from core.cities as c where lower(c.name) = lower(p_name) order by c.name <> p_name, c.city_id limit 1),
    p_name
)
$$;

comment on function core.city_name(text) is
'Returns the stored name of the city that has this name in any letter case, or the argument if there is none. An exact match wins, because earlier releases allowed names that differ only in case.';

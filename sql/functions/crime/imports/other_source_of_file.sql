create or replace function core.other_source_of_file(p_city_id integer, p_publisher text, p_file_digest text)
returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select min(coalesce(l.publisher, l.source))
from core.crime_loads as l
where l.city_id = p_city_id and l.file_digest = p_file_digest
-- Early releases recorded only the source, which begins with the publisher.
having not bool_or(coalesce(l.publisher = p_publisher, starts_with(l.source || '/', p_publisher || '/')))
$$;

comment on function core.other_source_of_file(integer, text, text) is
'Returns another source of the city that has loaded this very file, whose crimes would then count twice. Returns null '
'if there is none, or if p_publisher has loaded the file too.';

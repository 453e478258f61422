create or replace function core.reports_on(p_source text) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select min(p.reason)
from core.partial_sources as p
where core.names_source(p.source, p_source)
$$;

comment on function core.reports_on(text) is
'Returns the reason why a source does not count as a source of street crime, from core.partial_sources. Returns null if the source does report street crime.';

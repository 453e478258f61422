create or replace function core.crime_credits() returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(' | Crimes: ' || replace(replace(string_agg(c.credit, ', ' order by c.credit), '&', '&amp;'), '<', '&lt;'), '')
from (
    select distinct coalesce(f.credit, f.source) || coalesce(' (' || f.licence || ')', '') as credit
    from core.feeds as f
    where f.content = 'crimes'
) as c
$$;

comment on function core.crime_credits() is
'Returns the credits of all crime feeds as HTML, to be appended to the attribution of a map. The text is empty if there is no feed.';
grant execute on function core.crime_credits() to saferoute_api;

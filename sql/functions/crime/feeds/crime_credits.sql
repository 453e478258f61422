create or replace function core.crime_credits() returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(' | Crimes: ' || string_agg(
    -- A notice can fill a phone's screen, so it unfolds from the credit.
    coalesce('<details><summary>' || h.credit || '</summary>' || h.notice || '</details>', h.credit), ', ' order by c.credit
), '')
from (
    select coalesce(f.credit, f.source) || coalesce(' (' || f.licence || ')', '') as credit, max(f.notice) as notice
    from core.feeds as f
    where f.content = 'crimes'
    group by 1
) as c
cross join lateral (
    select replace(replace(c.credit, '&', '&amp;'), '<', '&lt;'), replace(replace(c.notice, '&', '&amp;'), '<', '&lt;')
) as h (credit, notice)
$$;

comment on function core.crime_credits() is
'Returns the credits and notices of all crime feeds as HTML, to be appended to the attribution of a map. The text is empty if there is no feed.';
grant execute on function core.crime_credits() to saferoute_api;

create or replace function core.twin_source_note(p_load core.crime_loads) returns text
language sql stable security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
with sample as materialized (
    select c.source, c.source_id, c.occurred_at, c.cell from core.crime_candidates as c
    where c.action = 'loaded'
    limit 100 -- noqa: AM09
)

select format(
    'The source %s already has most of these crimes, with the same times and places, so they count twice. If that is '
    || 'a mistake, run `saferoute cities remove-source` for %s, and import the file with --source %1$s',
    k.source, p_load.publisher
) as note
from sample as s
cross join lateral (
    select o.source from core.crime_key as o
    where core.publishers_id(o.source_id) = core.publishers_id(s.source_id) and o.source <> s.source
        and o.occurred_at = s.occurred_at and o.cell = s.cell
    group by o.source
) as k
group by k.source
having 2 * count(*) > (select count(*) from sample)
order by count(*) desc
limit 1
$$;

comment on function core.twin_source_note(core.crime_loads) is
'Returns a warning if another source has most of the imported file''s new crimes, or else null. Unlike '
'core.other_source_of_file, it also recognises a second download in another order.';

create or replace function core.is_feed_sequel(p_city text, p_publisher text, p_summary jsonb) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(s.loaded >= 9 * (s.replaced + s.unchanged + s.removed) and s.newest > (
    select max(upper(v.covered_period)) from core.crime_coverage as v inner join core.cities as c on c.city_id = v.city_id
    where c.name = core.city_name(p_city) and starts_with(v.source || '/', p_publisher || '/')
), false)
from jsonb_to_record(p_summary) as s (loaded bigint, replaced bigint, unchanged bigint, removed bigint, newest timestamptz)
$$;

comment on function core.is_feed_sequel(text, text, jsonb) is
'Returns whether a download continues the stored crimes instead of repeating them, as a table does that restarts each year. It may then be far smaller than the last one. p_summary is that of a dry run.';

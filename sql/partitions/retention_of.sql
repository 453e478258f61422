create or replace function core.retention_of(p_setting text) returns interval
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select r.span
from cast(p_setting as interval) as r (span)
where r.span > '0' and r.span = date_trunc('day', r.span)
    -- Otherwise the spelling decides, because 60m equals an hour: every number must count hours or a longer unit.
    or r.span >= '0' and regexp_replace(p_setting, '[0-9.]+\s*([hdwy]|mon|:00(:00)?\M)', '', 'gi') !~ '[0-9]'
$$;

comment on function core.retention_of(text) is
'Reads part_config.retention. Minutes or seconds give null, so that nothing expires: PostgreSQL takes 3m for minutes '
'and 30 for seconds, and every past day would be dropped. So does a negative interval, such as ''30 days ago''.';

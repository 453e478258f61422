create or replace function core.joined_date(p_year text, p_month text, p_day text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select substring(p.year from '^(\d{4})(?:\.0)?$')
    || '-' || lpad(coalesce(
        substring(p.month from '^[Mm]?(\d\d?)(?:\.0|月)?$'),
        core.month_number(rtrim(lower(p.month), '.'))::text
    ), 2, '0')
    || case when coalesce(p_day, '') = '' then '' else '-' || lpad(substring(p_day from '^(\d\d?)(?:\.0)?$'), 2, '0') end
from (select p_day is null and p_month ~ '^\d{4}' as is_swapped) as s
cross join lateral (
    select case when s.is_swapped then p_month else p_year end, case when s.is_swapped then p_year else p_month end
) as p (year, month)
$$;

comment on function core.joined_date(text, text, text) is
'Builds a date (2019-03-05) from separate columns, or a month (2019-03) if there is no day. The month may be a name, and without a day it may come before the year. Returns null if a part cannot be read.';

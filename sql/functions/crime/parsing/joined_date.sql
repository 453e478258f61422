create or replace function core.joined_date(p_year text, p_month text, p_day text) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select substring(p_year from '^(\d{4})(?:\.0)?$')
    || '-' || lpad(coalesce(substring(p_month from '^(\d\d?)(?:\.0)?$'), core.month_number(rtrim(lower(p_month), '.'))::text), 2, '0')
    || case when coalesce(p_day, '') = '' then '' else '-' || lpad(substring(p_day from '^(\d\d?)(?:\.0)?$'), 2, '0') end
$$;

comment on function core.joined_date(text, text, text) is
'Builds a date (2019-03-05) from separate columns, or a month (2019-03) if there is no day. The month may be a name. Returns null if a part cannot be read.';

create or replace function core.retention_of(p_setting text) returns interval
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case when p_setting !~ '^[+0-9.[:space:]]+$' and p_setting::interval >= '0' then p_setting::interval end
$$;

comment on function core.retention_of(text) is
'Reads part_config.retention. A number without a unit gives null, so that nothing expires: PostgreSQL would take 30 '
'for seconds, and every past day would be dropped. So does a negative interval, such as ''30 days ago''.';

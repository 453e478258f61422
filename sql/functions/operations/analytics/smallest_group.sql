create or replace function analytics.smallest_group() returns integer
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select s.smallest_group from core.analytics_settings as s
$$;

comment on function analytics.smallest_group() is
'Returns the k of k-anonymity for all views in this schema. Smaller groups are never shown.';
grant execute on function analytics.smallest_group() to analyst;

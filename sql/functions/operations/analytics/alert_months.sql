create or replace function analytics.alert_months() returns setof date
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
rows 30
as $$
select distinct g.month from core.alert_groups as g
$$;

comment on function analytics.alert_months() is
'Returns the months for which alert statistics are available: every completed month since the first alert.';
grant execute on function analytics.alert_months() to analyst;

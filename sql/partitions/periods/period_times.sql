create or replace function core.period_times(p_parent regclass) returns tstzmultirange
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(range_agg(tstzrange(p.lower_bound, p.upper_bound)), '{}') from core.periods(p_parent) as p
$$;

comment on function core.period_times(regclass) is
'Returns the time ranges for which a partitioned table currently accepts rows. These are the ranges of its attached time partitions.';
grant execute on function core.period_times(regclass) to saferoute_api, saferoute_ingest;

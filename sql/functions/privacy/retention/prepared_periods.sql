create or replace function core.prepared_periods() returns oid[]
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(nullif(current_setting('saferoute.prepared_periods', true), ''), '{}')::oid[]
$$;

comment on function core.prepared_periods() is
'Returns the periods from which ops.prepare_retention has copied the positions of open alerts in this transaction.';

create or replace function ops.replication_limits(out lag_tolerant text[], out max_replay_lag_s double precision)
returns record
language plpgsql stable parallel unsafe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    lag_tolerant := regexp_split_to_array(
        trim(coalesce(nullif(current_setting('saferoute.lag_tolerant_replicas', true), ''), 'analysts')), '\s*,\s*'
    );
    max_replay_lag_s := core.threshold('replica_lag_red_s');
end
$$;

comment on function ops.replication_limits() is
'Returns the limits that ops.replication_health and ops.replay_health apply: which standbys may lag freely (lag_tolerant), and how many seconds the others may lag. The saferoute command sets the former from its settings. Other sessions use saferoute.lag_tolerant_replicas (such as ''analysts,reports''), as set with `alter database ... set`, and by default analysts. The seconds are a row of ops.thresholds.';
grant execute on function ops.replication_limits() to operator;

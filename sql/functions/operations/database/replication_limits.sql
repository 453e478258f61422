create or replace function ops.replication_limits(out lag_tolerant text[], out max_replay_lag_s double precision)
returns record
language plpgsql stable parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    lag_tolerant := regexp_split_to_array(
        trim(coalesce(nullif(current_setting('saferoute.lag_tolerant_replicas', true), ''), 'analysts')), '\s*,\s*'
    );
    max_replay_lag_s := coalesce(nullif(current_setting('saferoute.max_replay_lag_s', true), ''), '30')::double precision;
end
$$;

comment on function ops.replication_limits() is
'Returns the limits that ops.replication_health and ops.replay_health apply: which standbys may lag freely (lag_tolerant), and how many seconds the others may lag. The saferoute command sets both from its settings. Other sessions use saferoute.lag_tolerant_replicas (such as ''analysts,reports'') and saferoute.max_replay_lag_s, as set with `alter database ... set`. The defaults are analysts and 30.';
grant execute on function ops.replication_limits() to operator;

create or replace function api.operator_partitions(relation text default 'journey_points') returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.partition_map(relation)
$$;

comment on function api.operator_partitions(text) is
'List the partitions of `journey_points` or `crime_data` by time and place. Each period has an estimated row count for every region.';
alter function api.operator_partitions(text) owner to saferoute_api;
grant execute on function api.operator_partitions(text) to web_operator;

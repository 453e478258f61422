create or replace function core.is_short_ring(p_length_m float8) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_length_m <= 250
$$;

comment on function core.is_short_ring(float8) is
'Returns whether one instruction is enough for so many metres on a roundabout. After more than three minutes, a walker '
'needs another at her exit. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_short_ring(float8) to saferoute_api;

create or replace function core.empty_segment(p_at point, p_starts_m float8, p_name text, p_kind text, p_is_fast boolean) returns core.walk_segment
language sql immutable parallel safe security invoker
as $$
select (p_at, p_at, p_starts_m, 0, p_name, p_kind, null, 0, null, null, null, null, p_is_fast, null, 0, null, null)::core.walk_segment
$$;

comment on function core.empty_segment(point, float8, text, text, boolean) is
'Returns a segment of zero length, for an arrival or for a leg between two equal stops. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.empty_segment(point, float8, text, text, boolean) to saferoute_api;

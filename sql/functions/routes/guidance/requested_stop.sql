create or replace function core.requested_stop(p_options jsonb, p_number integer) returns point
language sql immutable parallel safe security invoker
as $$
select point((p_options -> 'stops' -> p_number - 1 -> 0)::float8, (p_options -> 'stops' -> p_number - 1 -> 1)::float8)
$$;

comment on function core.requested_stop(jsonb, integer) is
'Returns a position of the trip as it was requested, before snapping. p_options comes from core.guidance_options, and p_number is 1 for the start. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.requested_stop(jsonb, integer) to saferoute_api;

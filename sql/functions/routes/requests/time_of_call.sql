create or replace function core.time_of_call(p_time text) returns timestamptz
language sql stable parallel safe security invoker
as $$
select case when p_time is null then now() when core.has_zone(p_time) then p_time::timestamptz end
$$;

comment on function core.time_of_call(text) is
'Returns the time that an argument names, or now if it is null. Returns null for a time without a zone, which only the '
'API function may read or refuse. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.time_of_call(text) to saferoute_api;

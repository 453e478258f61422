create or replace function core.profile_aversion(p_options jsonb) returns float8
language sql immutable parallel safe security invoker
as $$
select case p_options ->> 'profile' when 'shortest' then 0 when 'balanced' then 3 when 'safest' then 12 end::float8
$$;

comment on function core.profile_aversion(jsonb) is
'Returns the risk aversion of the profile that the options (core.guidance_options) name, or null if they name none. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.profile_aversion(jsonb) to saferoute_api;

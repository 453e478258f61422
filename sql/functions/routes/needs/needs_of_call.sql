create or replace function core.needs_of_call(p_arguments json) returns core.walker_needs
language sql stable parallel safe security invoker
as $$
select core.checked_needs(
    (p_arguments ->> 'walking_speed_mps')::float8, (p_arguments ->> 'step_free')::boolean, p_arguments -> 'keep_away'
)
$$;

comment on function core.needs_of_call(json) is
'Returns the core.checked_needs of a call whose arguments are one JSON object. The function sets no search_path, so '
'that PostgreSQL can inline it.';
grant execute on function core.needs_of_call(json) to saferoute_api;

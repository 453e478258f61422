create or replace function core.checked_needs(
    p_speed_mps float8, p_is_step_free boolean, p_keep_away json
) returns core.walker_needs
language sql stable parallel safe security invoker
as $$
select (
    case when p_speed_mps is null then core.walking_speed() else core.checked_speed(p_speed_mps) end,
    p_is_step_free is true,
    case when p_keep_away is not null then core.read_keep_away(p_keep_away) end
)::core.walker_needs
$$;

comment on function core.checked_needs(float8, boolean, json) is
'Validates the arguments walking_speed_mps, step_free and keep_away, and fills in their defaults. Raises SR018. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.checked_needs(float8, boolean, json) to saferoute_api;

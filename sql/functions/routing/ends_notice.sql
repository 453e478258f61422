create or replace function core.ends_notice(p_start_m float8, p_end_m float8) returns text
language sql stable parallel safe security invoker
as $$
select nullif(concat_ws(' ',
    case when p_start_m >= 50 then format('The walk begins %s m from the start that was asked for.', round(p_start_m)) end,
    case when p_end_m >= 50 then format('The walk ends %s m from the destination that was asked for.', round(p_end_m)) end), '')
$$;

comment on function core.ends_notice(float8, float8) is
'Returns a notice if a walk begins or ends 50 m or more from the requested position, and otherwise null. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.ends_notice(float8, float8) to saferoute_api;

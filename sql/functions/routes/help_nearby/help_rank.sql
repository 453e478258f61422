create or replace function core.help_rank(p_kind text, p_is_open boolean, p_metres float8) returns float8
language sql immutable parallel safe security invoker
as $$
select case
    when p_is_open then p_metres
    -- One without hours is mostly an emergency phone. If it is not, she may walk there and back in vain.
    when p_kind = 'help_point' then 3 * p_metres
    -- Other places whose hours are unknown follow all of those.
    else 1e6 + p_metres
end
$$;

comment on function core.help_rank(text, boolean, float8) is
'Returns the number by which api.help_nearby orders a place, the lowest first. p_is_open is false if its hours are '
'unknown. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.help_rank(text, boolean, float8) to saferoute_api;

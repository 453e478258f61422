create or replace function analytics.known_count(p_crimes bigint, p_is_covered boolean) returns bigint
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    if p_is_covered then
        return coalesce(p_crimes, 0);
    elsif p_crimes > 0 then
        perform core.warn_once('strays', 'Some counts are too low, because no source covers their place or month');
    end if;
    return nullif(p_crimes, 0);
end
$$;

comment on function analytics.known_count(bigint, boolean) is
'Returns a count of crimes for analysts, which is zero only if its place and time are covered. Crimes outside the '
'coverage, such as those reported years later, are counted with a warning, so that the totals of all views agree.';
grant execute on function analytics.known_count(bigint, boolean) to analyst;

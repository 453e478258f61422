create or replace function analytics.check_month(p_may_have_crimes boolean) returns boolean
language plpgsql stable strict parallel unsafe security definer
set search_path = core, public, pg_temp
cost 1000 -- PostgreSQL tests cheap conditions first, so only the months that pass the analyst's filter get here.
as $$
begin
    if not p_may_have_crimes then
        perform core.warn_once('time', 'This query may include months that no crime data cover');
    end if;
    return p_may_have_crimes;
end
$$;

comment on function analytics.check_month(boolean) is
'Returns its argument, with a warning if it is false. The views filter the calendar with it.';
grant execute on function analytics.check_month(boolean) to analyst;

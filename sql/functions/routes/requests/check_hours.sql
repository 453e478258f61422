create or replace function core.check_hours(p_hours integer) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not coalesce(p_hours, 6) between 1 and 12 then
        perform core.fail('SR018', format('hours must be a number from 1 to 12, not %s.', p_hours));
    end if;
    return coalesce(p_hours, 6);
end
$$;

comment on function core.check_hours(integer) is
'Validate how many hours ahead api.safest_departure looks. The default is 6. Raises SR018 outside 1 to 12.';
grant execute on function core.check_hours(integer) to saferoute_api;

create or replace function core.checked_speed(p_speed_mps float8) returns float8
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The range test also rejects NaN, which PostgreSQL sorts above every number.
    if p_speed_mps not between 0.3 and 2.5 then
        perform core.fail_on_argument(
            'SR018', format('walking_speed_mps must be 0.3 to 2.5 metres a second, not %s.', p_speed_mps),
            'walking_speed_mps');
    end if;
    return p_speed_mps;
end
$$;

comment on function core.checked_speed(float8) is
'Returns a walker''s pace unchanged, also if it is null. Raises SR018 if it is out of range.';
grant execute on function core.checked_speed(float8) to saferoute_api;

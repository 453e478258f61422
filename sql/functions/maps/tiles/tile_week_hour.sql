create or replace function core.tile_week_hour(p_hour text) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_hour !~ '^[0-9]{1,3}$' or p_hour::integer > 167 then
        perform core.fail('SR018', format('hour must be an hour of the week from 0 (Monday 00:00) to 167, not %L.', left(p_hour, 40)));
    end if;
    return 1 + p_hour::integer % 24 + case when p_hour::integer >= 5 * 24 then 24 else 0 end;
end
$$;

comment on function core.tile_week_hour(text) is
'Converts a map''s hour of the week, from 0 (Monday 00:00 to 01:00) to 167, into a value of core.week_hour. Returns null if p_hour is null.';
grant execute on function core.tile_week_hour(text) to saferoute_api;

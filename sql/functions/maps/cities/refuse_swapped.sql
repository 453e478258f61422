create or replace function core.refuse_swapped(p_position geometry) returns void
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if exists (select from core.cities as c where c.walkable_bounds && st_flipcoordinates(p_position))
        and not exists (select from core.cities as c where c.walkable_bounds && st_expand(p_position, 0.5))
    then
        perform core.fail('SR014', 'With lon and lat swapped, the position would be in an imported city.');
    end if;
end
$$;

comment on function core.refuse_swapped(geometry) is
'Raise SR014 if a position is in no imported city, but would be in one with longitude and latitude swapped.';
grant execute on function core.refuse_swapped(geometry) to saferoute_api;

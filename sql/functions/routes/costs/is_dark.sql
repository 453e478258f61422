create or replace function core.is_dark(p_position geometry, p_at timestamptz, p_duration interval default '0') returns boolean
language plpgsql stable strict parallel safe security invoker
as $$
declare
    -- At sunset the centre of the sun is this far below the horizon, because of its radius and of refraction.
    v_sunset constant float8 := -0.833;
    -- Check the sun every half hour of the walk, because near the polar circle a night may begin and end within one
    -- walk.
    v_looks constant integer := greatest(1, ceil(date_part('epoch', p_duration) / 1800));
begin
    for v_n in 0..v_looks loop
        if core.sun_altitude(st_x(p_position), st_y(p_position), p_at + p_duration * v_n / v_looks) < v_sunset then
            return true;
        end if;
    end loop;
    return false;
end
$$;

comment on function core.is_dark(geometry, timestamptz, interval) is
'Returns whether the sun is down at a position (EPSG:4326) at any time of a walk that starts at p_at.';
grant execute on function core.is_dark(geometry, timestamptz, interval) to saferoute_api, saferoute_tasks;

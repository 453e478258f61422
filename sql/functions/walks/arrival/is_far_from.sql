create or replace function core.is_far_from(
    p_point core.journey_points, p_destination geometry, p_now timestamptz, p_is_riding boolean
) returns boolean
language plpgsql stable parallel safe security invoker
as $$
begin
    return coalesce(
        core.metres_apart(p_point.geom, p_destination) - coalesce(p_point.accuracy_m, 0)
        > 200 + case when p_is_riding then 15 else 2.5 end * greatest(0, date_part('epoch', p_now - p_point.recorded_at)), false
    );
end
$$;

comment on function core.is_far_from(core.journey_points, geometry, timestamptz, boolean) is
'Returns true if a brisk walk (2.5 m/s), or a ride (15 m/s), from this position cannot have come within 200 m of the destination by p_now.';
grant execute on function core.is_far_from(core.journey_points, geometry, timestamptz, boolean) to saferoute_api;

create or replace function core.cross_geofence(
    p_geofence core.geofences, p_points core.journey_points[], out geofence core.geofences, out crossings jsonb[]
)
language plpgsql stable parallel safe security invoker
as $$
declare
    v_point core.journey_points;
    v_is_inside boolean;
    v_margin_m float8;
begin
    geofence := p_geofence;
    crossings := '{}';
    if geofence.kind = 'risk' then
        p_points := array(
            select p from unnest(p_points) as p where core.position_quality(p.accuracy_m) = 'good' order by p.recorded_at desc limit 1
        );
    end if;
    foreach v_point in array p_points loop
        continue when core.position_quality(v_point.accuracy_m) = 'invalid';
        -- She can enter only an area that she was outside of, so a wide margin for good positions would hide entries.
        v_margin_m := case
            when geofence.kind <> 'leave' and core.position_quality(v_point.accuracy_m) = 'good' then v_point.accuracy_m
            else core.greatest_error(v_point.accuracy_m)
        end;
        v_is_inside := case
            when geofence.kind = 'risk' then core.known_risk(v_point.geom, v_point.recorded_at) >= geofence.min_risk
            when st_covers(geofence.area, v_point.geom) then case
                when core.position_quality(v_point.accuracy_m) = 'good' then true
                when st_distance(st_boundary(geofence.area)::geography, v_point.geom::geography) > v_margin_m then true
            end
            -- Count a position as outside only beyond a margin, so that GPS noise along the edge does not cause
            -- repeated crossings.
            when st_distance(geofence.area::geography, v_point.geom::geography) > greatest(15, v_margin_m)
                then false
        end;
        continue when coalesce(v_is_inside, geofence.is_inside) is not distinct from geofence.is_inside;
        if geofence.is_inside is not null then
            crossings := crossings || jsonb_build_object(
                'geofence_id', geofence.geofence_id, 'kind', geofence.kind, 'name', geofence.name, 'is_inside', v_is_inside,
                'recorded_at', v_point.recorded_at
            );
            geofence.crossed_at := case
                when geofence.kind = 'leave' and not v_is_inside then v_point.recorded_at
                when geofence.kind in ('enter', 'risk') and v_is_inside then v_point.recorded_at
            end;
        end if;
        geofence.is_inside := v_is_inside;
    end loop;
exception
    when data_exception or internal_error then
        geofence := p_geofence;
        crossings := '{}';
end
$$;

comment on function core.cross_geofence(core.geofences, core.journey_points[]) is
'Applies new positions, in order, to a geofence. Returns the geofence''s new state and each entry or exit. The first position only sets the state and is not a crossing. A position counts as outside if its distance from the area exceeds both its possible error and 15 m. A position within the area counts as inside if core.position_quality rates it "good", or if it is further from the edge than its possible error. A geofence of kind "risk" (any street with at least a given risk) checks only the last "good" position, because finding the street takes milliseconds.';
grant execute on function core.cross_geofence(core.geofences, core.journey_points[]) to saferoute_tasks;

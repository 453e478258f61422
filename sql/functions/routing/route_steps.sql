create or replace function core.route_steps(p_route core.route) returns json
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A degree of longitude is shorter than one of latitude.
    v_narrow constant float8 := cos(radians(st_y(st_startpoint(p_route.legs[1].geom))));
begin
    return (
        with headings as (
            select e.leg, e.street, e.starts_m, e.length_m, e.risk,
                degrees(atan2(sin(e.sets_out) * v_narrow, cos(e.sets_out))) as heading,
                degrees(atan2(sin(e.arrives) * v_narrow, cos(e.arrives))) as last_heading
            from (
                select l.ordinality as leg, l.street, l.starts_m, l.length_m, l.risk,
                    st_azimuth(st_startpoint(l.geom), st_pointn(l.geom, 2)) as sets_out,
                    st_azimuth(st_pointn(l.geom, -2), st_endpoint(l.geom)) as arrives
                from unnest(p_route.legs) with ordinality as l
                order by l.ordinality -- needs no sorting, here or below
                offset 0 -- or each azimuth is computed again wherever it is used
            ) as e
        ),

        bends as (
            select h.*,
                h.heading - lag(h.last_heading) over legs as bend,
                h.street is distinct from lag(h.street) over legs as is_elsewhere,
                sum(h.length_m * h.risk) over legs - h.length_m * h.risk as exposed_m
            from headings as h
            window legs as (order by h.leg rows unbounded preceding)
        ),

        -- Only where a step begins: from there to the next one is its length, and what was added meanwhile its exposure.
        steps as (
            select t.*,
                lead(t.starts_m, 1, p_route.length_m) over (order by t.leg) as ends_m,
                lead(t.exposed_m, 1, p_route.exposure_m) over (order by t.leg) - t.exposed_m as exposure_m
            from (select b.*, b.bend - 360 * floor((b.bend + 180) / 360) as turn from bends as b) as t
            where t.is_elsewhere or abs(t.turn) > 60
        )

        -- Rows, since json_build_object looks up the type of each key and value again for each step.
        select array_to_json(array_agg(t))
        from (
            select
                core.step_instruction(s.heading, s.turn, s.street) as instruction,
                s.street,
                -- Rounded so that the steps add up to the length of the walk.
                core.rounded(s.ends_m, 0.1) - core.rounded(s.starts_m, 0.1) as metres,
                core.rounded(greatest(0, coalesce(s.exposure_m / nullif(s.ends_m - s.starts_m, 0), s.risk)), 0.0001) as risk
            from steps as s
            order by s.leg
        ) as t
    );
end
$$;

comment on function core.route_steps(core.route) is
'The legs of a route as steps of {instruction, street, metres, risk}: a new one where the street changes or bends by more than 60 degrees.';
revoke all on function core.route_steps(core.route) from public;
grant execute on function core.route_steps(core.route) to saferoute_api;

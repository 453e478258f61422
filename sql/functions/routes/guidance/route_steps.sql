create or replace function core.route_steps(p_route core.offered_walk) returns json
language plpgsql immutable parallel safe security invoker
as $$
begin
    return (
        -- A step's length and exposure are the differences between the running totals at its turn and at the next.
        with steps as (
            select t.*,
                lead(t.starts_m, 1, p_route.length_m) over walked as ends_m,
                lead(t.exposed_m, 1, p_route.exposure_m) over walked - t.exposed_m as exposure_m,
                lead(t.isolated_before_m, 1, p_route.isolated_m) over walked as isolated_after_m,
                lead(t.fast_before_m, 1, p_route.fast_m) over walked - t.fast_before_m as fast_m
            from unnest(p_route.turns) with ordinality as t
            window walked as (order by t.ordinality)
        )

        -- Convert whole rows to JSON. That is faster than json_build_object, which looks up the type of each key and
        -- value for every step.
        select array_to_json(array_agg(t))
        from (
            select
                case
                    when s.passage is null then core.step_instruction(s.heading, s.bend, s.street)
                    else core.with_passage(core.step_instruction(s.heading, s.bend, s.street), s.street, s.passage)
                end
                || case s.privacy when 'way' then ' (private)' when 'gate' then ', through a private gate' else '' end as instruction,
                case when s.passage like 'roundabout %' then s.passage else core.step_turn(s.bend) end as turn,
                s.street,
                coalesce(s.privacy in ('way', 'gate'), false) as is_private,
                -- Round the start and the end, not their difference, so that the steps add up to the length of the
                -- walk.
                core.rounded(s.ends_m, 0.1) - core.rounded(s.starts_m, 0.1) as metres,
                case when core.has_known_risk(p_route) then
                    core.rounded(greatest(0, coalesce(s.exposure_m / nullif(s.ends_m - s.starts_m, 0), s.risk)), 0.0001)
                end as risk,
                core.rounded(greatest(0, s.isolated_after_m - s.isolated_before_m), 0.1) as isolated_m,
                case when p_route.fast_m > 0 then core.rounded(abs(s.fast_m), 0.1) when p_route.fast_m = 0 then 0 end as fast_road_m,
                case
                    -- A crossing at a turn belongs to the step that begins there. 0.2 m allows for rounding errors.
                    when p_route.unmarked_crossings <> '{}' then (
                        select count(*) from unnest(p_route.unmarked_crossings) as c
                        where c.at_m + 0.2 >= s.starts_m and c.at_m + 0.2 < s.ends_m)
                    when p_route.fast_m is not null then 0
                end as unmarked_crossings
            from steps as s
            order by s.ordinality -- The rows are already in this order, so this costs no sort.
        ) as t
    );
end
$$;

comment on function core.route_steps(core.offered_walk) is 'Returns the steps of a route: {instruction, turn, street, is_private, metres, risk, isolated_m, fast_road_m, unmarked_crossings} for each turn.';
grant execute on function core.route_steps(core.offered_walk) to saferoute_api;

create or replace function core.isolated_stretches(
    p_legs core.isolated_leg[], p_total_m float8, p_is_dark boolean, out stretches json, out summary text
)
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_listed_m constant float8 := 100;
    -- A gap of up to this length does not end a stretch, so that a walk in the woods stays one stretch when it crosses
    -- a road.
    v_gap_m constant float8 := 40;
    -- By day, only a stretch of more than a kilometre is worth a warning.
    v_named_m constant float8 := case when p_is_dark then v_listed_m else 1000 end;
begin
    stretches := '[]';
    if p_total_m <= v_listed_m then
        return;
    end if;
    with gaps as (
        select l.*, l.starts_m - lag(l.starts_m + l.length_m) over (order by l.starts_m) > v_gap_m as is_new
        from unnest(p_legs) as l
    ),

    legs as (
        select g.*, count(*) filter (where g.is_new) over (order by g.starts_m) as stretch from gaps as g
    ),

    -- Sum the isolated metres of each stretch by street and reason for isolation. The stretch is described by the
    -- street and reason with the most metres.
    parts as (
        select
            l.stretch, l.street, l.reason, min(l.starts_m) as from_m, max(l.starts_m + l.length_m) as to_m,
            sum(l.isolated_m) as isolated_m, (array_agg(l.geom order by l.isolated_m desc, l.starts_m))[1] as geom
        from legs as l
        group by l.stretch, l.street, l.reason
    ),

    listed as (
        select
            min(p.from_m) as from_m, max(p.to_m) as to_m, sum(p.isolated_m) as isolated_m,
            (array_agg(p.street order by p.isolated_m desc, p.from_m))[1] as street,
            (array_agg(p.reason order by p.isolated_m desc, p.from_m))[1] as reason,
            st_pointonsurface((array_agg(p.geom order by p.isolated_m desc, p.from_m))[1]) as place,
            row_number() over (order by sum(p.isolated_m) desc, min(p.from_m)) as rank
        from parts as p
        group by p.stretch
        having sum(p.isolated_m) > v_listed_m
    )

    select
        coalesce(json_agg(json_build_object(
            'from_m', core.rounded(s.from_m, 0.1),
            'to_m', core.rounded(s.to_m, 0.1),
            'isolated_m', core.rounded(s.isolated_m, 0.1),
            'street', s.street,
            'reason', s.reason,
            'lon', core.rounded(st_x(s.place), 0.000001),
            'lat', core.rounded(st_y(s.place), 0.000001)) order by s.from_m), '[]'),
        min(concat('is isolated for ', 10 * round(s.isolated_m / 10), ' m', ' on ' || s.street,
            case when s.street is distinct from 'the ' || s.reason then ' (' || s.reason || ')' end)
        ) filter (where s.rank = 1 and s.isolated_m > v_named_m)
        || case count(*) filter (where s.isolated_m > v_named_m)
            when 1 then ''
            when 2 then ', and on one shorter stretch'
            else format(', and on %s shorter stretches', count(*) filter (where s.isolated_m > v_named_m) - 1) end
    into stretches, summary
    from listed as s;
end
$$;

comment on function core.isolated_stretches(core.isolated_leg[], float8, boolean) is
'Returns the stretches of a route that are isolated for more than 100 m, as a JSON array. It also returns a summary that names the longest, as a sentence without its subject, such as "is isolated for 780 m on Valley Trail (woods)". The summary is null if there is no such stretch or, by day, none of more than 1,000 m. p_total_m is the route''s total of isolated metres, which lets the function return early for most routes.';
grant execute on function core.isolated_stretches(core.isolated_leg[], float8, boolean) to saferoute_api, saferoute_tasks;

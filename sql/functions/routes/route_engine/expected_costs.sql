create or replace function routing.expected_costs(p_at timestamptz default now())
returns table (city_id integer, week_hour integer, is_dark boolean, aversion float8, is_current boolean)
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return query
    select h.city_id, h.week_hour, h.is_dark, a.aversion, h.begins_at = p_at
    from (
        select
            c.city_id, core.week_hour(t.at, c.time_zone) as week_hour,
            core.is_dark(st_centroid(c.walkable_bounds), t.at, core.walk_duration(w.metres)) as is_dark, min(t.at) as begins_at
        from core.cities as c
        cross join generate_series(p_at, p_at + interval '1 hour', interval '30 minutes') as t (at)
        -- Shortly before sunset, a short walk ends in daylight and a long one in the dark.
        cross join (values (0), (3000)) as w (metres)
        group by 1, 2, 3
    ) as h
    cross join unnest(core.usual_aversions()) as a (aversion)
    order by h.begins_at, h.city_id, h.is_dark, a.aversion;
end
$$;

alter function routing.expected_costs(timestamptz) owner to saferoute_api;
comment on function routing.expected_costs(timestamptz) is
'Returns the kinds of search that walks with default settings need at p_at (is_current) and during the following hour, the most urgent first. The route engine prepares their costs.';
grant execute on function routing.expected_costs(timestamptz) to authenticator;

create or replace function core.area_coverage(
    p_area geometry, p_since date, p_until date,
    out covered_share real, out covered_days integer, out days integer, out sources text[]
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan' -- The views call this function for every month.
set jit = off
as $$
declare
    v_zone text;
    v_first date;
    v_next date;
begin
    select c.time_zone into v_zone
    from core.city_of_place(p_area) as p inner join core.cities as c on p.city_id = c.city_id;
    -- A day is covered if its noon is, because a source may use another time zone than its city.
    select
        min((lower(v.covered_period) + interval '12 hours') at time zone v_zone)::date as first_day,
        max((upper(v.covered_period) + interval '12 hours') at time zone v_zone)::date as next_day
    into v_first, v_next
    from core.street_coverage as v inner join core.cities as c on v.city_id = c.city_id
    where v.source <> 'people' and (core.public_reach(c) && p_area or v.area && p_area);
    p_since := coalesce(nullif(p_since, '-infinity'), v_first);
    p_until := coalesce(nullif(p_until, 'infinity'), v_next);
    days := case when p_since < p_until then p_until - p_since else 0 end;
    if days = 0 or v_first is null or p_until <= v_first or p_since >= v_next then
        select 0 as share, 0 as covered, '{}'::text[] as names into covered_share, covered_days, sources;
        return;
    end if;
    v_first := greatest(v_first, p_since);

    with reporting as materialized (select s.*, row_number() over () as nth from core.area_sources(p_area) as s),

    daily as (
        select array_agg(s.nth order by s.nth) as nths
        from generate_series(0, least(v_next, p_until) - v_first - 1) as d (day)
        inner join reporting as s on s.period @> ((v_first + d.day + time '12:00') at time zone v_zone)
        where st_area(s.part) > 0
        group by d.day
    ),

    -- Most days have the same sources, so their overlay is computed once.
    overlaid as (
        select
            d.nths,
            count(*) as length,
            (select st_area(st_union(s.part)) from reporting as s where s.nth = any(d.nths)) / st_area(p_area) as share
        from daily as d
        group by d.nths
    )

    select
        coalesce(round(sum(o.share * o.length)::numeric / sum(o.length), 2), 0)::real as share,
        coalesce(sum(o.length), 0)::integer as covered,
        array(select distinct s.source from reporting as s inner join overlaid as u on s.nth = any(u.nths)) as names
    into covered_share, covered_days, sources
    from overlaid as o;
end
$$;

comment on function core.area_coverage(geometry, date, date) is
'Returns the figures of analytics.coverage for a valid area (EPSG:4326), and the sources that cover it in that time.';

create or replace function core.area_coverage(
    p_area geometry, p_since date, p_until date,
    out covered_share real, out covered_days integer, out days integer, out sources text[]
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_zone text;
    v_first date;
    v_next date;
begin
    select c.time_zone into v_zone
    from core.city_of_place(p_area) as p inner join core.cities as c on p.city_id = c.city_id;
    -- A day is covered if its noon is.
    select
        min((lower(v.covered_period) + interval '12 hours') at time zone v_zone)::date as first_day,
        max((upper(v.covered_period) + interval '12 hours') at time zone v_zone)::date as next_day
    into v_first, v_next
    from core.street_coverage as v inner join core.cities as c on v.city_id = c.city_id
    where v.source <> 'people' and (core.public_reach(c) && p_area or v.area && p_area);
    p_since := coalesce(nullif(p_since, '-infinity'), v_first);
    p_until := coalesce(nullif(p_until, 'infinity'), v_next);
    days := case when p_since < p_until then p_until - p_since else 0 end;

    with daily as (select d.* from core.daily_coverage(p_area, p_since, p_until) as d)

    select
        coalesce(round(avg(d.share)::numeric, 2), 0) as share, count(*) as covered,
        array(select distinct unnest(s.sources) from daily as s) as names
    into covered_share, covered_days, sources
    from daily as d;
end
$$;

comment on function core.area_coverage(geometry, date, date) is
'Returns the figures of analytics.coverage for a valid area (EPSG:4326), and the sources that cover it in that time.';

create or replace function core.daily_coverage(p_area geometry, p_since date, p_until date)
returns table (day date, share float8, sources text[])
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_zone constant text := (
        select c.time_zone from core.city_of_place(p_area) as p inner join core.cities as c on p.city_id = c.city_id
    );
begin
    return query
    with reporting as materialized (
        select s.*, row_number() over () as nth from core.area_sources(p_area) as s where st_area(s.part) > 0
    ),

    daily as (
        select d.noon::date as day, array_agg(s.nth order by s.nth) as nths
        from reporting as s
        cross join lateral generate_series(
            greatest(p_since, lower(s.period)::date - 2) + time '12:00',
            least(p_until, upper(s.period)::date + 2)::timestamp, '1 day'
        ) as d (noon)
        -- A day is covered if its noon is, because a source may use another time zone than its city.
        where s.period @> (d.noon at time zone v_zone)
        group by d.noon
    ),

    -- Most days have the same sources, so their overlay is computed once.
    overlaid as materialized (
        select u.nths, st_area(st_union(s.part)) / st_area(p_area) as share, array_agg(s.source) as sources
        from (select distinct d.nths from daily as d) as u inner join reporting as s on s.nth = any(u.nths)
        group by u.nths
    )

    select d.day, o.share, o.sources from daily as d inner join overlaid as o on d.nths = o.nths;
end
$$;

comment on function core.daily_coverage(geometry, date, date) is
'Returns the days of [p_since, p_until) on which sources cover a valid area (EPSG:4326), with the covered share.';

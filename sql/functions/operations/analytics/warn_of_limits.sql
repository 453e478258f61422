create or replace function analytics.warn_of_limits() returns boolean
language plpgsql stable parallel restricted security definer
set search_path = core, public, pg_temp
as $$
declare
    v_removed constant tstzmultirange := analytics.removed_months('UTC');
    v_cities text;
    v_hidden constant text := core.hidden_categories_warning(array(select v.source from core.crime_coverage as v));
begin
    with covered as (
        select
            c.name, c.time_zone, range_agg(v.covered_period) as period,
            count(distinct v.covered_period) > 1 as do_sources_differ,
            round(100 * st_area(st_intersection(st_union(v.area), c.walkable_bounds)) / st_area(c.walkable_bounds))
                as share
        from core.cities as c inner join core.street_coverage as v on c.walkable_bounds && v.area
        where v.source <> 'people' and st_area(c.walkable_bounds) > 0
        group by c.city_id
    )

    select string_agg(concat(
        quote_literal(c.name),
        -- A day is covered if its noon is, because a source may use another time zone than its city.
        to_char((lower(c.period) + interval '12 hours') at time zone c.time_zone, ' "from" YYYY-MM-DD'),
        to_char((upper(c.period) - interval '12 hours') at time zone c.time_zone, ' "to" YYYY-MM-DD'),
        case when c.do_sources_differ or not c.period - v_removed @> range_merge(c.period) then ' with gaps' end,
        ', on ' || nullif(c.share, 100) || ' % of its map'
    ), '; ' order by c.name)
    into v_cities from covered as c where c.share > 0;
    raise warning using
        message = coalesce('The crime data cover only ' || v_cities, 'No crime data cover any city'),
        hint = 'No data does not mean no crime. For your own place and time, see coverage() and the view sources.';
    if v_hidden is not null then
        raise warning using message = v_hidden;
    end if;
    return true;
end
$$;

comment on function analytics.warn_of_limits() is
'Returns true, with a warning that names the cities and times that have crime data. The view crimes calls it once in '
'each query, because it cannot see the query''s filters.';
grant execute on function analytics.warn_of_limits() to analyst;

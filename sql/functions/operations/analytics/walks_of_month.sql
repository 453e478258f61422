-- This is PL/pgSQL so that the whole result is computed at once. An analyst could fetch the result of an SQL function
-- one row at a time, and learn from the server's statistics how much data lies behind each row.
create or replace function analytics.walks_of_month(p_city_id integer, p_month date)
returns table (cell text, week_part text, people integer, geom geometry)
language plpgsql stable strict parallel safe security definer
set search_path = core, public, pg_temp
set timezone = 'UTC'
rows 2000
as $$
declare
    v_is_shown constant boolean := p_month in (select m from analytics.walk_months() as m);
begin
    return query
    select
        c.cell,
        w.name,
        case when v_is_shown then core.at_least(g.people, s.smallest_group, format('%s %s %s', d.draw, c.cell, w.week_part)) end,
        c.geom
    from (
        select k.cell, st_setsrid(st_geomfromgeohash(k.cell), 4326) as geom from core.city_cells as k where k.city_id = p_city_id
    ) as c
    cross join analytics.week_parts() as w
    cross join core.analytics_settings as s
    left join core.group_draws as d on not d.is_of_hours and d.period = p_month::timestamptz
    left join core.people_groups as g
        on g.cell = c.cell and g.period = p_month::timestamptz and g.week_part = w.week_part;
end
$$;

comment on function analytics.walks_of_month(integer, date) is
'Returns the rows of walks_by_cell for a city and the month that begins on p_month. There is a row for every cell with streets and every part of the week. people is null if nobody or too few people walked there, or if the month is not available yet.';
grant execute on function analytics.walks_of_month(integer, date) to analyst;

create or replace function ops.is_published(p_city core.cities, p_box geometry) returns boolean
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '1ms'
as $$
begin
    -- A new rule of precision has the copy rebuilt under an exclusive lock, for which a walker must not wait.
    perform from core.published_crimes where false;
    return coalesce(core.public_reach(p_city) ~ p_box, false)
        -- A neighbour's crimes are coarsened in the neighbour's time zone.
        and not exists (
            select from core.cities as c where c.time_zone <> p_city.time_zone and core.public_reach(c) && p_box
        )
        and array(select p.period::oid from core.published_periods as p order by p.period) = array(
            select i.inhrelid from pg_catalog.pg_inherits as i
            where i.inhparent = 'core.crime_data'::regclass and not i.inhdetachpending
            order by i.inhrelid
        );
exception when lock_not_available then
    return false;
end
$$;

comment on function ops.is_published(core.cities, geometry) is
'Returns whether core.published_crimes can be read now, and has the police''s crimes in a box (EPSG:4326) just as '
'core.shown_crime would show them for this city. It lacks a month that a DBA has only just attached.';
grant execute on function ops.is_published(core.cities, geometry) to saferoute_api;

create or replace function core.stored_crime_bounds(
    p_box geometry, p_until timestamptz, p_time_zone text, out box geometry, out until timestamptz
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    select
        core.expand_metres(p_box, max(v.shift_m)),
        greatest(p_until, max(
            (date_trunc(v.time_unit, (p_until - interval '1 microsecond') at time zone p_time_zone) + ('1 ' || v.time_unit)::interval)
            at time zone p_time_zone
        ))
    into box, until
    from (
        select l.shift_m, l.time_unit from core.precision_levels as l
        where l.level = 'street' or l.level in (select r.level from core.crime_precision as r)
    ) as v;
end
$$;

comment on function core.stored_crime_bounds(geometry, timestamptz, text) is
'Widens the box (EPSG:4326) and the end time of a search for crimes, to allow for the coarsening by core.shown_crime. A search of core.crime_data with the wider bounds finds every crime whose coarsened position and time lie within the original bounds.';
grant execute on function core.stored_crime_bounds(geometry, timestamptz, text) to saferoute_api, saferoute_tasks;

create or replace function core.read_crimes(p_city core.cities, p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
-- This SET clause makes PostgreSQL restore DateStyle on return, because the body changes it to the file's order of day
-- and month.
set datestyle = 'ISO, MDY'
as $$
declare
    v_file core.crime_files := core.read_crime_file(p_city, p_load);
begin
    perform set_config('datestyle', case when v_file.is_day_first then 'ISO, DMY' else 'ISO, MDY' end, true);
    -- Most files have no impossible time such as 30 February, so first parse without per-row exception handlers.
    -- Those handlers take a third of the parsing time. If a time turns out to be impossible, parse the file again.
    begin
        perform core.parse_crimes(p_city, p_load, v_file, p_tolerates_bad_times => false);
    exception
        when invalid_datetime_format or datetime_field_overflow or invalid_time_zone_displacement_value or invalid_parameter_value then
            perform core.parse_crimes(p_city, p_load, v_file, p_tolerates_bad_times => true);
    end;
    perform core.coarsen_crime_times(v_file.time_unit, p_city.time_zone);

    -- When rejected rows are replayed, keep rejecting those that lay on a placeholder point (reason "pile", see
    -- core.crime_piles) until an operator fixes them. A replay has too few rows to detect such a point again.
    if p_load.load_id is not null then
        update core.crime_candidates as c set action = 'rejected', reason = r.reason
        from core.crime_rejects as r
        where r.reject_id = c.line_number and r.reason = 'pile' and r.fixed is null and c.action = 'loaded';
    end if;

    update core.crime_files as f set examples = core.reject_examples(p_load), notes = f.notes || core.unreadable_starts_notice(p_load)
    where p_load.load_id is null and f.city_id = p_city.city_id and f.file_digest = p_load.file_digest;
end
$$;

comment on function core.read_crimes(core.cities, core.crime_loads) is
'Parses every row of core.crime_staging into core.crime_candidates, as loadable or as rejected with a reason. p_load gives the publisher, header, columns, EPSG code, time zone, order of dates and load date. core.read_crime_file decides the rest from the whole file.';

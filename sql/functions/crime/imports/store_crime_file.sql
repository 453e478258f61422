create or replace function core.store_crime_file(
    p_load core.crime_loads, p_coverage json default null, p_is_dry_run boolean default false
) returns jsonb
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = 'off' -- JIT compilation costs more time than it saves in an import.
as $$
declare
    v_city core.cities;
    v_summary jsonb;
begin
    select c.* into strict v_city from core.cities as c where c.city_id = p_load.city_id;
    if not p_is_dry_run then
        perform core.write_crimes();
    end if;
    perform core.cover_crimes(v_city, core.coverage_area(p_coverage, v_city), p_load.time_zone);
    if not p_is_dry_run then
        perform core.record_crime_loads(v_city, p_load);
        perform core.count_rejected_violence(p_load);
        perform core.refresh_usable_sources();
    end if;
    v_summary := core.crime_import_summary(v_city);
    v_summary['notes'] := v_summary['notes'] || to_jsonb(core.stray_crimes_in_words(v_city));
    delete from core.crime_candidates;
    delete from core.crime_staging;
    return v_summary;
end
$$;

comment on function core.store_crime_file(core.crime_loads, json, boolean) is
'Applies the changes that core.compare_crime_file found, and returns the summary. A dry run writes no crimes and creates no partitions, but it makes other changes, which the caller must roll back.';

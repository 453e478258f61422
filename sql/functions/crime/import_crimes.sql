create or replace function core.import_crimes(
    p_city_id integer, p_publisher text, p_header text[], p_columns jsonb, p_srid integer,
    p_file_name text, p_file_digest text, p_time_zone text default null, p_coverage json default null,
    p_is_day_first boolean default null
) returns jsonb
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
select core.store_crime_file(
    core.compare_crime_file(
        p_city_id, p_publisher, p_header, p_columns, p_srid, p_file_name, p_file_digest, p_time_zone, p_is_day_first
    ),
    p_coverage
)
$$;

comment on function core.import_crimes(integer, text, text[], jsonb, integer, text, text, text, json, boolean) is
'Imports the crime file in core.crime_staging from SQL, without the command-line tool, and returns the summary. p_columns maps id, time, reported, lon, lat, category, area and force to their column numbers (from 1) in the header. Times without a zone are in p_time_zone, by default the city''s. Missing monthly partitions are created in the same transaction, which blocks other maintenance of core.crime_data until it ends. `saferoute import crime` avoids that by creating them beforehand.';

create or replace function analytics.st_estimatedextent(
    schema_name text, view_name text, column_name text default null, parent_only boolean default null
) returns box2d
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select null::box2d
$$;

comment on function analytics.st_estimatedextent(text, text, text, boolean) is
'Returns null, as PostGIS''s function of this name does for a view, so that a GIS tool measures the extent itself. '
'Analysts may not call PostGIS''s function, because it ignores table rights.';
grant execute on function analytics.st_estimatedextent(text, text, text, boolean) to analyst;

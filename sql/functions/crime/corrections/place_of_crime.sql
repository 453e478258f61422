create or replace function core.place_of_crime(p_geom geometry, p_time_precision text, p_grid_degrees float8)
returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_time_precision = 'exact' then public.st_geohash(p_geom, 5)
    else public.st_geohash(coalesce(public.st_snaptogrid(p_geom, p_grid_degrees), p_geom), 8)
end
$$;

comment on function core.place_of_crime(geometry, text, float8) is
'Returns the place that two versions of a crime share. With a time of day, the cell is enough. Otherwise it is the '
'spot, or the nearest point of a grid if one is given. The function sets no search_path, so that PostgreSQL can '
'inline it.';

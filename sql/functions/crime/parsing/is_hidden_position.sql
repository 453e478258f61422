create or replace function core.is_hidden_position(p_geom geometry) returns boolean
language sql immutable parallel safe security invoker
as $$
select abs(public.st_x(p_geom)) <= 1 and abs(public.st_y(p_geom)) <= 1
$$;

comment on function core.is_hidden_position(geometry) is
'Returns whether a position is 0, 0 or -1, -1 or the like, which publishers write for one that they hide. The '
'function sets no search_path, so that PostgreSQL can inline it.';

create or replace function core.store_barriers(p_city_id integer, p_bounds geometry) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_srid constant integer := (select c.utm_srid from core.cities as c where c.city_id = p_city_id);
    v_short_m constant float8 := 30;
    v_gate_m constant float8 := 10;
begin
    perform 'PRAGMA:TABLE: map_objects (like core.map_object)';
    perform 'PRAGMA:TABLE: new_barriers (number bigint, kind text, line geometry)';
    create temporary table new_barriers on commit drop as
    select row_number() over () as number, o.drawn_as as kind, st_transform(c.line, v_srid) as line
    from map_objects as o
    cross join lateral st_setsrid(case when st_dimension(o.geom) = 2 then st_boundary(o.geom) else o.geom end, 4326) as l (line)
    cross join lateral (select case when l.line @ p_bounds then l.line else st_clipbybox2d(l.line, p_bounds) end) as c (line)
    where o.layer = 'barriers' and l.line && p_bounds;
    create index on new_barriers using gist (line);

    insert into core.barriers (city_id, kind, line_m)
    select p_city_id, b.kind, piece
    from new_barriers as b
    cross join lateral (
        select st_collect(g.line) from new_barriers as g where b.kind = 'fence' and g.kind = 'gate' and st_dwithin(g.line, b.line, 0.5)
    ) as g (gates)
    cross join lateral st_subdivide(coalesce(st_difference(b.line, st_buffer(g.gates, v_gate_m, 2)), b.line), 32) as piece
    where b.kind <> 'gate' and (
        st_length(b.line) >= v_short_m
        or exists (select from new_barriers as n where n.number <> b.number and n.kind <> 'gate' and st_dwithin(n.line, b.line, 0.5)));
    drop table new_barriers;
end
$$;

comment on function core.store_barriers(integer, geometry) is
'Stores the barriers of map_objects within p_bounds (EPSG:4326). A fence is left open for 10 m on each side of a public gate. A lone barrier of less than 30 m is left out, because a walker simply goes round it.';

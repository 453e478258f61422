create or replace function core.is_tangled(p_area geometry) returns boolean
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set client_min_messages = warning
set enable_seqscan = off
set jit = off
as $$
declare
    v_most_crossings constant integer := 1000;
    -- An outline that is drawn over and over crosses nothing, but takes as long to repair.
    v_most_pairs constant integer := 20000 + 5 * st_npoints(p_area);
    v_pairs integer := 0;
    v_crossings integer := 0;
    v_pair record;
begin
    perform 'PRAGMA:TABLE: outline_segments (nth bigint, geom geometry)';
    create temporary table if not exists outline_segments (nth bigint, geom geometry) on commit drop;
    create index if not exists outline_segments_geom on outline_segments using spgist (geom);
    truncate outline_segments;
    -- The index has boxes of single precision, which is half a metre far from the origin.
    insert into outline_segments (nth, geom)
    select row_number() over (), s.geom
    from st_dumpsegments(st_removerepeatedpoints(st_translate(p_area, -st_xmin(p_area), -st_ymin(p_area)))) as s;

    for v_pair in
        select a.geom as one, b.geom as other
        from outline_segments as a
        inner join outline_segments as b on a.geom && b.geom and a.nth + 1 < b.nth
    loop
        v_pairs := v_pairs + 1;
        v_crossings := v_crossings + (st_linecrossingdirection(v_pair.one, v_pair.other) <> 0)::integer;
        if v_crossings > v_most_crossings or v_pairs > v_most_pairs then
            return true;
        end if;
    end loop;
    return false;
end
$$;

comment on function core.is_tangled(geometry) is
'Returns whether the outline of an area crosses or retraces itself too often to be repaired. Unlike a repair, this '
'can be cancelled, and its time grows only with the number of points.';

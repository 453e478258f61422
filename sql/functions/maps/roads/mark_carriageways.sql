create or replace function core.mark_carriageways(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set enable_bitmapscan = off
as $$
declare
    v_reach_m constant float8 := 20;
    v_scale constant point := core.metres_per_degree(p_city_id);
begin
    perform 'PRAGMA:TABLE: new_edges (like core.road_edges)';
    create index on new_edges using gist (geom) where is_sidewalk;
    update new_edges as e
    set has_separate_sidewalk = true
    where
        e.highway in ('trunk', 'primary', 'secondary', 'tertiary')
        and e.has_sidewalk is not true and not e.has_separate_sidewalk
        and (
            select
                st_dwithin(n.line, st_lineinterpolatepoint(n.road, 0.2), v_reach_m)
                and st_dwithin(n.line, st_lineinterpolatepoint(n.road, 0.5), v_reach_m)
                and st_dwithin(n.line, st_lineinterpolatepoint(n.road, 0.8), v_reach_m)
            from (
                select
                    st_scale(st_collect(s.geom), v_scale[0], v_scale[1]) as line,
                    st_scale(e.geom, v_scale[0], v_scale[1]) as road
                from new_edges as s
                where
                    s.is_sidewalk and s.level = e.level
                    and s.geom && st_expand(e.geom, v_reach_m / v_scale[0], v_reach_m / v_scale[1])
                having count(*) > 0
            ) as n
        );
end
$$;

comment on function core.mark_carriageways(integer) is
'Set has_separate_sidewalk for the tertiary and larger roads in new_edges (see core.stage_map) that have a mapped '
'sidewalk beside them, although their own tags do not say so.';

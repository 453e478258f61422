create or replace function core.refresh_coverage(p_city_id integer) returns boolean
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_areas geometry[];
    v_area geometry;
    v_digest text;
begin
    select array_agg(c.area order by c.source), coalesce(md5(string_agg(md5(st_asbinary(c.area)), '' order by c.source)), '')
    into v_areas, v_digest
    from (
        select s.source, s.area, upper(s.covered_period) as until, max(upper(s.covered_period)) over () as newest
        from core.risk_coverage as s
        inner join core.cities as p on p.city_id = s.city_id and st_intersects(p.walkable_bounds, s.area)
        where s.city_id = p_city_id
    ) as c
    -- Ignore sources that ended 730 days or more before the newest one. Their crimes weigh at most half as much as new
    -- ones (core.crime_weight), so their streets would wrongly look safe.
    where c.until > c.newest - interval '730 days';
    if v_digest is not distinct from (select r.coverage_digest from core.city_risk as r where r.city_id = p_city_id) then
        return false;
    end if;

    v_area := st_union(v_areas);
    -- Without MATERIALIZED, the join would carry each edge's geometry into its temporary files.
    with middles as materialized (
        select e.edge_id, coalesce(st_covers(v_area, st_lineinterpolatepoint(e.geom, 0.5)), false) as is_covered
        from core.road_edges as e
        where e.city_id = p_city_id
    )
    update core.edge_risk as r
    set is_covered = m.is_covered
    from middles as m
    where r.edge_id = m.edge_id and r.is_covered <> m.is_covered;

    update core.city_risk as r set coverage_digest = v_digest where r.city_id = p_city_id;
    return true;
end
$$;

comment on function core.refresh_coverage(integer) is
'Mark the edges of a city as covered if their midpoint lies in the area of a source of street crime data. Sources whose data ended 730 days or more before that of the newest source are ignored. Returns whether the covered areas changed. If no area is covered, the risk of every edge is unknown.';

create or replace function core.keeps_covered_area(p_coverage core.crime_coverage) returns boolean
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_rows bigint;
    v_outside bigint;
begin
    select count(*), count(*) filter (where not st_intersects(p_coverage.area, c.geom)) into v_rows, v_outside
    from core.crime_candidates as c
    where c.source = p_coverage.source and c.action in ('loaded', 'replaced', 'unchanged');
    return v_outside < greatest(50, 0.05 * v_rows) and exists (
        select from core.crime_key as k where k.source = p_coverage.source
        order by k.published_at offset 10 * (v_rows + p_coverage.crimes_since_area)
    );
end
$$;

comment on function core.keeps_covered_area(core.crime_coverage) is
'Returns whether an import leaves a source''s area as it is, because drawing it reads all of the source''s crimes. '
'The area is drawn again once a tenth of them are new, or if many of the file''s crimes lie outside it.';

create or replace function core.changed_point(p_quarantined core.point_quarantine, p_changes json) returns json
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_point json := coalesce(p_quarantined.fixed, p_quarantined.point);
begin
    -- Start from an empty object if the point is not an object, or contains a NUL, which the -> operator rejects.
    if json_typeof(v_point) <> 'object' or v_point::text like '%\\u0000%' then
        v_point := '{}';
    end if;
    return (
        select coalesce(json_object_agg(k.name, coalesce(p_changes -> k.name, v_point -> k.name) order by k.nth), '{}')
        from unnest(array['recorded_at', 'lon', 'lat', 'speed_mps', 'accuracy_m', 'battery_pct']) with ordinality as k (name, nth)
        where coalesce(json_typeof(coalesce(p_changes -> k.name, v_point -> k.name)), 'null') <> 'null'
    );
end
$$;

comment on function core.changed_point(core.point_quarantine, json) is
'Returns a quarantined point, including earlier fixes, with the values of p_changes applied. A null value removes the key.';

create or replace function core.reject_known_placeholders(p_placeholders jsonb) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_rejected bigint;
begin
    -- Compare to about a metre, because a later export may have more decimals.
    update core.crime_candidates as c set action = 'rejected', reason = 'pile'
    from jsonb_to_recordset(p_placeholders) as p (lon float8, lat float8, category text)
    where p_placeholders <> '[]' and c.action = 'loaded' and c.category = coalesce(p.category, c.category)
        and round(1e5 * st_x(c.geom)) = round(1e5 * p.lon) and round(1e5 * st_y(c.geom)) = round(1e5 * p.lat);
    get diagnostics v_rejected = row_count;
    return v_rejected + core.reject_marked_crimes(p_placeholders);
end
$$;

comment on function core.reject_known_placeholders(jsonb) is
'Rejects the rows of core.crime_candidates that have a point or a mark from core.crime_files.placeholders, and '
'returns their number.';

create or replace function core.shape_fault(p_shape geometry) returns text
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set client_min_messages = warning
as $$
declare
    v_points constant integer := st_npoints(p_shape);
    v_diagonal constant float8 := st_length(st_boundingdiagonal(p_shape, true));
begin
    if v_points > 200000 then
        return 'has more than 200,000 points. Simplify it, or split it';
    elsif st_length(p_shape) + st_perimeter(p_shape) > 500 * v_diagonal then
        return 'is more than 500 times as long as it is wide. Check the order of its points';
    -- So few points cannot cross often, and GEOS quickly tells whether some more cross at all.
    elsif st_dimension(p_shape) < 2 or v_points <= 50 then
        return null;
    elsif v_points <= 2000 and st_isvalid(p_shape) then
        return null;
    elsif core.is_tangled(p_shape) then
        return 'crosses itself more than 1,000 times. Check the order of its points';
    end if;
    return null;
end
$$;

comment on function core.shape_fault(geometry) is
'Returns which limit the shape of a layer''s feature exceeds, or null. GEOS would need minutes for such a shape, in '
'which the session cannot be stopped and holds the city''s lock.';

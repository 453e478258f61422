create or replace function core.check_layer_position(p_city core.cities, p_layer core.local_layers) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_bounds constant geometry := core.expand_metres(p_city.walkable_bounds, 300);
    v_swapped_bounds constant geometry := st_flipcoordinates(v_bounds);
    v_all bigint;
    v_inside bigint;
    v_swapped bigint;
begin
    select count(*), count(*) filter (where f.geom && v_bounds), count(*) filter (where f.geom && v_swapped_bounds)
    into v_all, v_inside, v_swapped
    from core.local_features as f
    where f.layer_id = p_layer.layer_id;
    if v_swapped > v_inside then
        raise invalid_parameter_value using message = format(
            'Longitude and latitude are swapped: the features would lie in %s the other way round', p_city.name);
    -- One feature is enough, because a council's file may cover far more than the map.
    elsif v_all > 0 and v_inside = 0 then
        raise invalid_parameter_value using message = format(
            'None of the features lies in %s. Check the city and the coordinate system', p_city.name);
    end if;
end
$$;

comment on function core.check_layer_position(core.cities, core.local_layers) is
'Raise an error if the stored features of a layer have swapped axes, or belong to another city.';

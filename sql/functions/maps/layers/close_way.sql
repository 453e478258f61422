create or replace function ops.close_way(
    p_position geometry, p_level integer default null, p_name text default null,
    p_starts_at timestamptz default null, p_ends_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
    v_layer core.local_layers;
    v_feature_id bigint;
begin
    perform core.require_operator();
    if p_level not between -1 and 1 then
        perform core.fail('SR018', 'level must be -1 below the ground, 0 on it, or 1 above it.');
    elsif length(p_name) > 255 then
        perform core.fail('SR018', 'name must have at most 255 characters.');
    elsif p_ends_at <= greatest(p_starts_at, now()) then
        perform core.fail('SR018', 'ends_at must be in the future, and after starts_at.');
    end if;
    perform core.check_time(coalesce(p_starts_at, now())), core.check_time(coalesce(p_ends_at, now()));
    perform core.refuse_swapped(p_position);
    v_city := core.lock_layers((core.city_at(p_position)).name, 'closures');
    v_layer := core.touch_layer(v_city.city_id, 'operator', 'closures');

    -- A repeated call must not leave a second closure, which would outlast the reopening of the first.
    update core.local_features as f set name = p_name
    where f.layer_id = v_layer.layer_id and f.geom = p_position
        and (f.level, f.starts_at, f.ends_at) is not distinct from (p_level, p_starts_at, p_ends_at)
    returning f.feature_id into v_feature_id;
    if not found then
        insert into core.local_features as f (layer_id, name, geom, level, starts_at, ends_at)
        values (v_layer.layer_id, p_name, p_position, p_level, p_starts_at, p_ends_at)
        returning f.feature_id into v_feature_id;
    end if;
    perform core.apply_layers(v_city.city_id, v_layer);
    if not exists (select from core.road_closures as c where c.feature_id = v_feature_id) then
        perform core.fail('SR165');
    end if;
    return core.describe_closure(v_feature_id);
end
$$;

comment on function ops.close_way(geometry, integer, text, timestamptz, timestamptz) is
'Close the way at a position (EPSG:4326), in the layer "operator" of its city, and describe the closure. Raises SR165 '
'if no way is there.';
grant execute on function ops.close_way(geometry, integer, text, timestamptz, timestamptz) to operator, saferoute_api;

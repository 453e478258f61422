create or replace function ops.replace_layer(
    p_city text, p_layer text, p_kind text, p_features jsonb, p_options jsonb default '{}',
    p_may_close_much boolean default false
)
returns table (
    city text, layer text, kind text, features bigint, unmatched bigint, ways bigint, changed_at timestamptz
)
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_city core.cities;
    v_layer core.local_layers;
begin
    if jsonb_typeof(p_features) is distinct from 'array' then
        raise invalid_parameter_value using message = 'The features must be a JSON array of objects';
    elsif p_layer = 'operator' then
        raise invalid_parameter_value using message = 'The name operator is kept for the closures of close_way';
    end if;
    -- Only closures can all be over. Other empty layers come from a failed download or a wrong query.
    if p_kind <> 'closures' and p_features = '[]' then
        raise invalid_parameter_value using message = 'There are no features. To end a layer, remove it';
    end if;
    v_city := core.lock_layers(p_city, p_kind);
    v_layer := core.touch_layer(v_city.city_id, p_layer, p_kind);
    if p_kind = 'closures' and not p_options ? 'dates' then
        p_options := jsonb_strip_nulls(p_options || jsonb_build_object('dates', core.date_order(p_features)));
    end if;
    update core.local_layers as l set options = p_options - 'kind' where l.layer_id = v_layer.layer_id
    returning l.* into v_layer;
    delete from core.local_features as f where f.layer_id = v_layer.layer_id;
    perform core.store_features(v_layer, p_features);
    perform core.check_layer_position(v_city, v_layer);
    perform core.apply_layers(v_city.city_id, v_layer);
    if p_kind = 'closures' then
        perform core.check_closed_share(v_layer, p_may_close_much);
    end if;
    return query
    select l.city, l.layer, l.kind, l.features, l.unmatched, l.ways, l.changed_at
    from ops.layers as l
    where l.city = v_city.name and l.layer = v_layer.name;
end
$$;

comment on function ops.replace_layer(text, text, text, jsonb, jsonb, boolean) is
'Create or replace a layer of a city, and return its row of ops.layers. p_kind is closures, lamps or help. '
'p_features is an array of objects with geom and optionally name, level, starts_at, ends_at, closed_hours and '
'opening_hours, such as jsonb_agg makes of a table. If anything is wrong with them, the old layer stays. p_options are '
'kept for the next file, and their "dates" may be day-first or month-first. Closing a large share of the city needs '
'p_may_close_much.';

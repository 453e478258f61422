create or replace function ops.remove_layer(p_city text, p_layer text) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kind constant text := (select l.kind from ops.layers as l where l.city = p_city and l.layer = p_layer);
    v_city constant core.cities := core.lock_layers(p_city, v_kind);
    v_layer core.local_layers;
begin
    delete from core.local_layers as l where l.city_id = v_city.city_id and l.name = p_layer returning l.* into v_layer;
    if not found then
        raise invalid_parameter_value using message = format('%s has no layer called %s', p_city, p_layer);
    end if;
    perform core.apply_layers(v_city.city_id, v_layer);
end
$$;

comment on function ops.remove_layer(text, text) is 'Remove a layer of a city, and undo its effects.';

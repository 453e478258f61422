create or replace function core.touch_layer(p_city_id integer, p_name text, p_kind text) returns core.local_layers
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_layer core.local_layers;
begin
    if coalesce(p_kind, '') not in ('closures', 'lamps', 'help') then
        raise invalid_parameter_value using message = 'The kind of a layer must be closures, lamps or help';
    elsif coalesce(length(trim(p_name)), 0) not between 1 and 100 then
        raise invalid_parameter_value using message = 'The name of a layer must have 1 to 100 characters';
    end if;
    insert into core.local_layers as l (city_id, name, kind) values (p_city_id, p_name, p_kind)
    on conflict (city_id, name) do update set changed_at = now()
    returning l.* into v_layer;
    -- A file of lamps that replaced closures by mistake would reopen their ways.
    if v_layer.kind <> p_kind then
        raise invalid_parameter_value using message = format(
            'The layer %s is of the kind %s. Choose another name, or remove it first', p_name, v_layer.kind);
    end if;
    return v_layer;
end
$$;

comment on function core.touch_layer(integer, text, text) is
'Returns the layer that is about to change, and creates it if it is new. Call core.lock_layers first.';

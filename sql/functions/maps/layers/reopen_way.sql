create or replace function ops.reopen_way(p_closure_id bigint) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_layer core.local_layers;
    v_closure json;
begin
    perform core.require_operator();
    select l.* into v_layer
    from core.local_features as f
    inner join core.local_layers as l on l.layer_id = f.layer_id
    where f.feature_id = p_closure_id and l.name = 'operator';
    perform core.lock_layers(c.name, 'closures') from core.cities as c where c.city_id = v_layer.city_id;
    v_closure := core.describe_closure(p_closure_id);
    delete from core.local_features as f where f.feature_id = p_closure_id and f.layer_id = v_layer.layer_id;
    if not found then
        perform core.fail('SR166');
    end if;
    perform core.apply_layers(v_layer.city_id, core.touch_layer(v_layer.city_id, v_layer.name, v_layer.kind));
    return v_closure;
end
$$;

comment on function ops.reopen_way(bigint) is
'Remove a closure that ops.close_way has made, and describe it. Raises SR166 if there is no such closure.';
grant execute on function ops.reopen_way(bigint) to operator, saferoute_api;

create or replace function core.apply_layers(p_city_id integer, p_changed core.local_layers default null) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kinds constant text[] := case
        when p_changed.kind is not null then array[p_changed.kind]
        else array(select l.kind from core.local_layers as l where l.city_id = p_city_id)
    end;
begin
    -- The route engine and the tiles notice a change by this time.
    update core.cities as c
    set layers_changed_at = greatest(clock_timestamp(), c.layers_changed_at + interval '1 millisecond')
    where c.city_id = p_city_id and v_kinds <> '{}';
    if 'closures' = any(v_kinds) then
        perform core.apply_closures(p_city_id, p_changed.layer_id);
    end if;
    if 'lamps' = any(v_kinds) then
        perform core.apply_lamps(p_city_id);
    end if;
    if 'help' = any(v_kinds) then
        perform core.apply_help_points(p_city_id);
    end if;
end
$$;

comment on function core.apply_layers(integer, core.local_layers) is
'Derive the effects of a city''s layers, in the tables that searches read. p_changed is the layer that has changed or '
'been removed. Without it, all layers are applied, as a new map needs.';

create or replace function core.lock_layers(p_city text, p_kind text) returns core.cities
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
begin
    -- Lamps change the links that imports and a refresh of the risk change too. Closures must not wait for those.
    if p_kind = 'lamps' then
        perform pg_advisory_xact_lock(hashtext('saferoute import'));
        perform pg_advisory_xact_lock(hashtext('core.refresh_risk'));
    end if;
    -- An import holds this lock while it replaces the edges. Rows that refer to the city can still be written.
    select c.* into v_city from core.cities as c where c.name = p_city for no key update;
    if not found then
        raise invalid_parameter_value using message = format('There is no city called %s', p_city);
    end if;
    return v_city;
end
$$;

comment on function core.lock_layers(text, text) is
'Wait until this transaction alone may change a city''s layers of a kind, and return the city.';

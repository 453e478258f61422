create or replace function core.checked_place_at(p_position geometry, p_language text, p_precision text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
    v_place jsonb;
begin
    if p_precision not in ('exact', 'street', 'area') then
        perform core.fail('SR018', format('precision must be exact, street or area, not %L.', left(p_precision, 40)));
    end if;
    perform core.refuse_swapped(p_position);
    v_city := core.city_at(p_position);
    v_place := core.describe_position(v_city, p_position, lower(substring(p_language from '^[A-Za-z]+')), p_precision);
    return v_place || jsonb_build_object(
        'address', case when p_precision = 'exact' then core.house_at(v_city.city_id, p_position, v_place ->> 'country') end);
end
$$;

comment on function core.checked_place_at(geometry, text, text) is
'Validates the arguments of api.place_at and returns its response. Raises SR014 if the position is in no imported city.';
grant execute on function core.checked_place_at(geometry, text, text) to saferoute_api;

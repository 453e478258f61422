create or replace function core.tg_cities__remove_places() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.remove_places(r.city_id) from removed as r;
    return null;
end
$$;

comment on function core.tg_cities__remove_places() is
'Statement trigger on core.cities: the places, base map and search entries of a city are deleted with it.';

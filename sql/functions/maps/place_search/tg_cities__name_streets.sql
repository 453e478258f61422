create or replace function core.tg_cities__name_streets() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    if exists (select from core.cities as c where c.city_id = new.city_id) then
        perform core.name_streets(new.city_id);
        perform core.index_places(new.city_id);
    end if;
    return null;
end
$$;

comment on function core.tg_cities__name_streets() is
'Deferred trigger on core.cities that builds the search index after an import has written all its streets and places.';

drop trigger if exists _110_remove_places on core.cities;
create trigger _110_remove_places
after delete on core.cities
referencing old table as removed
for each statement execute function core.tg_cities__remove_places();

-- Backfill the cities that were imported before the search index existed.
select core.index_places(c.city_id)
from core.cities as c
where not exists (
    select from core.search_entries as e
    where e.city_id = c.city_id
);

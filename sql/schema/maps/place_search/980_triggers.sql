-- Keep the index of streets by name (core.named_streets) up to date when a city is imported.
drop trigger if exists _100_name_streets on core.cities;
create constraint trigger _100_name_streets
after insert or update of imported_at on core.cities
deferrable initially deferred
for each row execute function core.tg_cities__name_streets();

-- Backfill the cities that were imported before this index existed.
select core.name_streets(c.city_id)
from core.cities as c
where not exists (
    select from core.named_streets as s
    where s.city_id = c.city_id
);

create or replace function core.remove_places(p_city_id integer) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.places as p where p.city_id = p_city_id;
delete from core.addresses as a where a.city_id = p_city_id;
delete from core.postcodes as p where p.city_id = p_city_id;
delete from core.ways_in as w where w.city_id = p_city_id;
delete from core.wheelchair_tags as w where w.city_id = p_city_id;
delete from core.barriers as b where b.city_id = p_city_id;
delete from core.other_street_names as o where o.city_id = p_city_id;
delete from core.boundaries as b where b.city_id = p_city_id;
delete from core.map_features as f where f.city_id = p_city_id;
delete from core.search_entries as e where e.city_id = p_city_id;
$$;

comment on function core.remove_places(integer) is
'Delete what core.store_places has stored for a city, and its search entries.';

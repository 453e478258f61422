create or replace function core.rename_city(p_city_id integer, p_name text) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    update core.regions as r set label = p_name from core.cities as c where c.city_id = p_city_id and r.label = c.name;
    update core.cities as c set name = p_name where c.city_id = p_city_id;
end
$$;

comment on function core.rename_city(integer, text) is
'Renames a city and the partition regions that were created for it.';

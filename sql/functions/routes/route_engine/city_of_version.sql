create or replace function core.city_of_version(p_city_id integer, p_version text) returns core.cities
language plpgsql stable parallel safe security invoker
as $$
begin
    return (
        select c from core.cities as c
        inner join core.network_versions as v on v.city_id = c.city_id
        where c.city_id = p_city_id and split_part(v.version, '/', 1) = split_part(p_version, '/', 1)
    );
end
$$;

comment on function core.city_of_version(integer, text) is
'Returns a city, or null if its streets are not those of this version of core.network_versions. A standby may be '
'ahead of or behind the one that planned a search.';
grant execute on function core.city_of_version(integer, text) to saferoute_api;

create or replace function core.crime_data_age(p_city_id integer, p_data_until timestamptz) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Police publish up to three months late, and some only once a quarter.
    v_old_after constant interval := '180 days';
begin
    if p_data_until >= now() - v_old_after then
        return 'recent';
    elsif core.has_made_up_crimes(p_city_id) then
        return 'recent';
    end if;
    return 'old';
end
$$;

comment on function core.crime_data_age(integer, timestamptz) is
'Returns whether the crime data of a city are recent or old, or null if it has none. p_data_until is the end of '
'core.city_data_period, which a route search has already read. Walkers and operators are warned unless the data are '
'recent. The crimes of the demo city are always recent.';
grant execute on function core.crime_data_age(integer, timestamptz) to saferoute_api, saferoute_tasks;

create or replace function core.begin_crime_import(p_city text) returns integer
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city_id integer;
begin
    select c.city_id into v_city_id from core.cities as c where c.name = core.city_name(p_city);
    if not found then
        raise exception using errcode = 'no_data_found', message = format(
            'There is no city %L. Import its streets first, or choose an imported city: %s', p_city,
            coalesce((select string_agg(c.name, ', ' order by c.name) from core.cities as c), 'none')
        );
    end if;
    -- Allow only one import of crimes or maps at a time, so that each import sees everything that the previous one
    -- loaded.
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    return v_city_id;
end
$$;

comment on function core.begin_crime_import(text) is
'Waits for other imports to finish, blocks new ones until this transaction ends, and returns the id of the named city.';

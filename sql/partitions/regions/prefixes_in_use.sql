create or replace function core.prefixes_in_use(p_parent regclass) returns text[]
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_step interval;
    v_now timestamptz;
    v_newest timestamptz;
begin
    select ('1 ' || s.unit)::interval, date_trunc(s.unit, now()) into strict v_step, v_now
    from core.partition_sets as s where s.parent = p_parent;
    -- If the newest existing time partition is in the past, count the last seven partitions back from it instead of
    -- from today. That happens when maintenance has not run for a long time.
    select least(v_now, max(p.lower_bound)) into v_newest from core.periods(p_parent) as p;
    return array(
        select unnest(core.regions_with_data(p_parent, v_newest - 7 * v_step, v_now + v_step))
        union
        select unnest(core.city_regions(p_parent))
        order by 1
    );
end
$$;

comment on function core.prefixes_in_use(regclass) is
'Returns the regions that get their own leaf partition in a new time partition of a table. These are the regions with rows in the last seven time partitions, and those of core.city_regions. A leaf partition for every region in every time partition would create too many tables.';

create or replace function core.private_rows(p_load core.crime_loads) returns table (line_number bigint, heading text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set work_mem = '64MB'
as $$
declare
    -- Without digits, the dates, ids and house numbers of a column become a few values, which are quick to judge.
    v_digits constant text := '0123456789';
    -- This matches an address such as "12 Parent St", or what is left of a hexadecimal id.
    v_no_description constant text := '^on or near |^ .* (st|street|ave?|avenue|rd|road|dr|ln|blvd)\.?$|^[a-f\W]*$';
    v_column record;
    v_values text[];
begin
    for v_column in
        select h.name, h.nth, core.speaks_of_private_life(h.name) as is_flag
        from unnest(p_load.header) with ordinality as h (name, nth)
        where h.nth::text not in (select c.value from jsonb_each_text(p_load.columns) as c)
            and core.may_describe_crime(h.name)
    loop
        v_values := array(
            with found as materialized (
                select distinct translate(s.fields[v_column.nth], v_digits, '') as value from core.crime_staging as s
            )

            select f.value from found as f
            where case when f.value !~* v_no_description then core.speaks_of_private_life(f.value) end
        );
        continue when v_values = '{}' and not v_column.is_flag;
        return query
        select s.line_number, v_column.name from core.crime_staging as s
        where translate(s.fields[v_column.nth], v_digits, '') = any(v_values)
            or (v_column.is_flag and core.says_yes(s.fields[v_column.nth]));
    end loop;
end
$$;

comment on function core.private_rows(core.crime_loads) is
'Returns the rows of core.crime_staging in which a column other than the crime''s name speaks of private life. It may '
'do so by its value, such as "RESIDENCE", or by a yes under a heading such as "Domestic".';

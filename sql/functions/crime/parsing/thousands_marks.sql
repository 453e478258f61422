create or replace function core.thousands_marks(p_city core.cities, p_load core.crime_loads, p_role text) returns text
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_column constant integer := p_load.columns ->> p_role;
    v_lon constant integer := p_load.columns ->> 'lon';
    v_lat constant integer := p_load.columns ->> 'lat';
    v_unclear constant text := '^\D*[1-9]\d?\d?[.,]\d\d\d\D*$';
    v_found record;
    v_city geometry;
    v_marks text := '';
begin
    for v_found in
        select substring(f.field from '\d([.,])') as mark, count(*) as values_with, percentile_disc(0.5) within group (
            order by regexp_replace(f.field, '\D', '', 'g')::integer
        ) as median
        from (select s.fields[v_column] as field from core.crime_staging as s) as f
        where f.field ~ v_unclear
        group by 1
    loop
        v_city := st_transform(st_centroid(p_city.walkable_bounds), p_load.srid);
        -- The other values of both columns vote. A few stray ones must not overrule a whole column, so without a
        -- majority the reading wins that is nearer to the city.
        if (
            select case
                when count(*) filter (where not v.is_decimal) > count(*) filter (where v.is_decimal) then true
                when count(*) filter (where v.is_decimal) >= v_found.values_with then false
                else 2 * abs(case p_role when 'lon' then st_x(v_city) else st_y(v_city) end) > v_found.median
            end
            from core.crime_staging as s
            cross join unnest(array[s.fields[v_lon], s.fields[v_lat]]) as f (field)
            cross join lateral (
                select f.field ~ format('^[^%1$s]*[%1$s][^.,]*$', v_found.mark) as is_decimal
            ) as v
            where f.field ~ '[1-9].*[.,]' and f.field !~ v_unclear
        ) then
            v_marks := v_marks || v_found.mark;
        end if;
    end loop;
    return v_marks;
exception
    when internal_error then -- The projection does not reach the city, so the rows will be rejected anyway.
        return null;
end
$$;

comment on function core.thousands_marks(core.cities, core.crime_loads, text) is
'Decides for the staged column of grid coordinates p_role (lon or lat) whether 392,967 and 392.967 have thousands or '
'decimals. Returns the marks that separate thousands there, for core.coordinate.';

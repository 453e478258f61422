create or replace function core.better_columns(p_load core.crime_loads) returns text[]
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
declare
    v_violent constant text[] := array(
        select k.category from core.crime_categories as k
        where k.is_street_violence and k.category <> 'possession of weapons'
    );
    v_lacks record;
begin
    select
        2 * count(*) filter (where c.category = 'other') > count(*) as kinds,
        not bool_or(core.has_hour(c.time_precision, c.occurred_at) or c.time_precision = 'month') and not p_load.columns ? 'time_of_day' as hours
    into v_lacks
    from core.crime_candidates as c
    where c.action = 'loaded';

    return array(
        with sample as materialized (
            select
                c.line_number, c.action, c.time_precision, c.category,
                (c.occurred_at, st_x(c.geom), st_y(c.geom), c.published_category)::text as incident
            from core.crime_candidates as c
            where c.line_number <= (select min(s.line_number) + 300 from core.crime_staging as s)
        ),

        fields as materialized (
            select m.*, f.place, left(core.trim_field(f.field), 200) as field
            from (select s.* from core.crime_staging as s where s.line_number <= (select max(o.line_number) from sample as o)) as s
            inner join sample as m on m.line_number = s.line_number
            cross join unnest(s.fields) with ordinality as f (field, place)
            where m.action = 'loaded' and f.place::text not in (select u.value from jsonb_each_text(p_load.columns) as u)
        ),

        meanings as materialized (
            select
                f.place,
                avg((r.category not in ('other', 'possession of weapons') is true)::integer) as of_kinds,
                -- A column of broad groups may name thefts well, and hide violence under "crimes against persons".
                count(*) filter (where r.category = any(v_violent))
                    >= greatest(1, 0.9 * count(*) filter (where f.category = any(v_violent))) as keeps_violence,
                case when count(distinct f.field) > 2 then avg((r.is_clock is true)::integer) end as of_clocks
            from fields as f
            left join core.read_sample(array(
                select distinct o.field from fields as o where v_lacks.kinds or v_lacks.hours and o.field ~ '^\d'
            )) as r on r.field = f.field
            group by f.place
        ),

        -- A case number is the same on all rows of an incident, and differs between incidents.
        case_numbers as (
            select f.place
            from fields as f
            where f.time_precision = 'exact'
            group by f.place
            having count(distinct f.incident) between 20 and 0.9 * count(*)
                and count(distinct (f.incident, f.field)) = count(distinct f.incident) and count(distinct f.field) > 0.8 * count(distinct f.incident)
                and bool_and(f.field ~ '^\S*\d\S*$' and f.field !~ '^-?\d+\.\d+$')
        )

        select format('%s. If that is right, use %s in --map', a.finding, string_agg(a.role || '=' || p_load.header[a.place], ' or ' order by a.place))
        from (
            select 'category', m.place, 'Most kinds of crime are unknown, but another column has known ones'
            from meanings as m where v_lacks.kinds and m.of_kinds > 0.5 and m.keeps_violence
            union all
            select 'time_of_day', m.place, 'No crime has an hour, but another column has times of day'
            from meanings as m where v_lacks.hours and m.of_clocks > 0.6
            union all
            select 'id', n.place, 'Many rows have the time, place and kind of another, and may be one crime'
            from case_numbers as n
        ) as a (role, place, finding)
        group by a.finding
        union all
        select 'Many rows have the minute, place and kind of another, but no column shows that they are one crime. '
            || 'If the file has a row for each victim or charge, remove the repeats, or these crimes count several times'
        from sample as s
        where s.action = 'loaded' and s.time_precision = 'exact' and not exists (select from case_numbers)
        having count(distinct s.incident) between 20 and 0.9 * count(*)
        order by 1
    );
end
$$;

comment on function core.better_columns(core.crime_loads) is
'Returns notes that name the unused columns of the staged file which seem to hold its kinds of crime, its hours or its case numbers, if the chosen columns lack these. A column of kinds must show violence, and about as much as the chosen one or more. It judges by the values of the first 300 rows.';

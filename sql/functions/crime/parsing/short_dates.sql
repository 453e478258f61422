create or replace function core.short_dates(p_column integer)
returns table (written text, first_part integer, second_part integer, year text, line_number bigint)
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select d.written, d.parts[1]::integer, d.parts[2]::integer, d.parts[3], d.line_number
from (
    select w.written, string_to_array(translate(w.written, '-.', '//'), '/') as parts, min(w.line_number) as line_number
    from (
        select rtrim(core.trim_field(b.beginning), ',.T') as written, b.line_number
        from (
            select split_part(replace(btrim(s.fields[p_column]), '. ', '.'), ' ', 1) as beginning, min(s.line_number) as line_number
            from core.crime_staging as s
            -- Skip ISO dates early, because grouping them takes time.
            where core.trim_field(s.fields[p_column]) not like '____-__-%'
            group by 1
        ) as b
    ) as w
    where w.written ~ '^\d\d?[-/.]\d\d?[-/.](\d\d|\d{4})$'
    group by w.written
) as d
$$;

comment on function core.short_dates(integer) is
'Lists the distinct dates with the year last (3/2/2017) in this column of the staged file, each with the first line on which it appears.';

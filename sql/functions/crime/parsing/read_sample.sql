create or replace function core.read_sample(p_fields text[])
returns table (field text, number float8, day text, clock text, is_clock boolean, is_shift boolean, category text)
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
with fields as materialized (
    select
        u.field,
        t.trimmed,
        case when t.trimmed ~ '\d' then coalesce(core.coordinate(t.trimmed, true), core.coordinate(t.trimmed, false)) end as number,
        case when t.trimmed ~ '\d' then core.usual_time(t.trimmed) end as moment
    from unnest(p_fields) as u (field)
    cross join lateral core.trim_field(u.field) as t (trimmed)
)
select
    f.field,
    f.number,
    case when f.moment ~ '^\d+[-/.]\d' then substring(f.moment from '^[^ T]+') end,
    substring(f.moment from '\d+:.*'),
    f.trimmed ~* '^((1899-12-3.|1900-01-01|1970-01-01)[ T])?\d\d?[:h]\d\d[\d:.]* ?([ap]\.? ?m\.?)?$',
    core.shift_hours(f.trimmed) is not null,
    n.category
from fields as f
left join core.crime_categories_of(array(select w.trimmed from fields as w where w.moment is null and w.trimmed ~ '[[:alpha:]]{3}')) as n
    on n.published_category = f.trimmed
$$;

comment on function core.read_sample(text[]) is
'Tries to parse each of the sample values as a coordinate, a date, a time of day, a police shift and the name of a crime. The import uses the results to guess what each column of a file contains.';

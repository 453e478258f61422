create or replace function core.fields_in_words(p_load core.crime_loads, p_fields text[], p_roles text[]) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select string_agg(
    format('%s is %s', p_load.header[c.position], coalesce(quote_literal(left(p_fields[c.position], 60)), 'missing')),
    ', ' order by c.nth
)
from (
    -- One column may hold both coordinates, so list it once.
    select (p_load.columns ->> r.role)::integer as position, min(r.nth) as nth
    from unnest(p_roles) with ordinality as r (role, nth)
    group by 1
) as c
where c.position is not null
$$;

comment on function core.fields_in_words(core.crime_loads, text[], text[]) is
'Formats some fields of a crime file''s row for an error message, using the file''s own column names. p_roles selects the columns by their meaning, such as time, lon or lat.';

create or replace function core.reject_content(p_header text[], p_fields text[]) returns jsonb
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when cardinality(p_fields) = cardinality(p_header)
        and cardinality(p_header) = (select count(distinct u.name) from unnest(p_header) as u (name))
        then jsonb_object(p_header, p_fields)
    else jsonb_build_object('fields', p_fields)
end
$$;

comment on function core.reject_content(text[], text[]) is
'Converts a row of a crime file to the JSON stored in core.crime_rejects: an object from column name to field, or {"fields": [...]} if the number of fields is wrong or two columns have the same name.';

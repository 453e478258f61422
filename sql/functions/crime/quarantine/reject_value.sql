create or replace function core.reject_value(p_load core.crime_loads, p_fields text[], p_reason text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when p_reason = 'fields' then format(
        '%s fields, the header has %s: %s', cardinality(p_fields), cardinality(p_load.header), left(array_to_string(p_fields, ' | '), 200)
    )
    when p_reason in ('time', 'future') then core.fields_in_words(p_load, p_fields, '{time,month,day,time_of_day,minute,reported}')
    else core.fields_in_words(p_load, p_fields, '{lon,lat}')
end
$$;

comment on function core.reject_value(core.crime_loads, text[], text) is
'Returns the values of a row that are relevant to this rejection reason, as text for the operator.';

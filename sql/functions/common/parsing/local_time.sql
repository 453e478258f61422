create or replace function core.local_time(p_text text, p_time_zone text) returns timestamptz
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return core.cast_time(p_text, p_time_zone);
exception
    when invalid_datetime_format or datetime_field_overflow or invalid_time_zone_displacement_value or invalid_parameter_value then
        return null;
end
$$;

comment on function core.local_time(text, text) is
'Parses a time like core.cast_time, but returns null for an invalid time instead of raising an error.';

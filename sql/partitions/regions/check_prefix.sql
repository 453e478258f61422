create or replace function core.check_prefix(p_prefix text, p_longest integer) returns void
language plpgsql immutable security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_prefix is null or p_prefix !~ '^[0-9b-hjkmnp-z]+$' then
        raise exception using
            errcode = 'invalid_parameter_value',
            message = format('%s is not a geohash prefix. Use the characters 0-9 and b-z in lower case, except i, l and o', coalesce(p_prefix, 'null'));
    elsif length(p_prefix) > p_longest then
        raise exception using
            errcode = 'invalid_parameter_value',
            message = format('The geohash prefix %s has %s characters, but only an area of up to %s can be divided. Give a shorter prefix', p_prefix, length(p_prefix), p_longest);
    end if;
end
$$;

comment on function core.check_prefix(text, integer) is
'Raises an error unless p_prefix is a geohash prefix of at most p_longest characters.';

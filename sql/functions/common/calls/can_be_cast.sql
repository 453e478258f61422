create or replace function core.can_be_cast(p_arguments json, p_types json, p_names text[]) returns boolean
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_columns text := (select string_agg(format('%I %s', n, p_types ->> n), ', ') from unnest(p_names) as n);
    v_times text [] := array(select n from unnest(p_names) as n where p_types ->> n = 'timestamp with time zone');
begin
    if v_columns is not null then
        perform core.zoned_arguments(p_arguments, v_times);
        execute format('select from json_to_record($1) as a (%s)', v_columns) using p_arguments;
    end if;
    return true;
exception when data_exception or program_limit_exceeded or sqlstate 'SR101' then
    return false;
end
$$;

comment on function core.can_be_cast(json, json, text[]) is
'Returns whether all the arguments named in p_names can be cast to their types, as the call itself would cast them. p_types maps argument names to types.';
grant execute on function core.can_be_cast(json, json, text[]) to authenticator;

create or replace function ops.limit_api_key(p_api_key_id uuid, p_class text, p_amount integer, p_window_s integer)
returns void
language plpgsql volatile strict parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    if not exists (select from core.api_keys as k where k.api_key_id = p_api_key_id) then
        raise exception using errcode = 'no_data_found', message = format('There is no API key %s. See `saferoute api-keys list`', p_api_key_id);
    end if;
    insert into core.rate_limits (class, subject, api_key_id, amount, window_s)
    values (p_class, 'api_key', p_api_key_id, p_amount, p_window_s)
    on conflict (class, subject, api_key_id) do update set amount = excluded.amount, window_s = excluded.window_s;
exception when check_violation or foreign_key_violation then
    raise exception using
        errcode = 'invalid_parameter_value',
        message = format('%s=%s/%s is not a valid rate limit', p_class, p_amount, p_window_s),
        hint = 'Give a class of endpoints other than sos, and 1 to 1,000,000 calls per 1 to 86,400 seconds.';
end
$$;

comment on function ops.limit_api_key(uuid, text, integer, integer) is
'Sets a rate limit for one API key: p_amount calls of class p_class per p_window_s seconds. It overrides the default for all keys in core.rate_limits.';
grant execute on function ops.limit_api_key(uuid, text, integer, integer) to operator;

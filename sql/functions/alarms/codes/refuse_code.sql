create or replace function core.refuse_code(p_user_id uuid) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_minutes constant integer := (
        select ceil(extract(epoch from core.code_locked_until(s) - clock_timestamp()) / 60)
        from core.alert_settings as s
        where s.user_id = p_user_id
    );
    v_refusal constant json := core.refuse('SR093', 'Too many wrong codes. Try again in ' || v_minutes || ' min.');
begin
    if v_minutes is not null then
        perform set_config('response.headers', (
            current_setting('response.headers')::jsonb || jsonb_build_object('Retry-After', (60 * v_minutes)::text)
        )::text, true);
    end if;
    return v_refusal;
end
$$;

comment on function core.refuse_code(uuid) is
'Returns the error SR093 without raising it, so that the wrong code stays counted. Its details and its Retry-After header say how long the account''s codes are locked.';
grant execute on function core.refuse_code(uuid) to saferoute_api;

create or replace function core.request_digest(p_endpoint core.endpoints, p_arguments json) returns bytea
language plpgsql stable parallel safe security invoker
set search_path = core, pg_catalog, pg_temp
as $$
declare
    v_request constant text := concat_ws(' ', p_endpoint.endpoint, core.current_session_id(), p_arguments);
    v_digest constant bytea := sha256(convert_to(v_request, 'UTF8'));
begin
    if p_endpoint.code_arguments <> '{}' then
        -- Her real code is no repeat of the duress code, so the code counts. It must stay as hard to guess as before.
        if exists (select from unnest(p_endpoint.code_arguments) as c (name) where p_arguments ->> c.name <> '') then
            return core.alert_code_digest(uuid_send(core.current_caller_id()), encode(v_digest, 'hex'));
        end if;
    end if;
    return v_digest;
end
$$;

comment on function core.request_digest(core.endpoints, json) is
'Returns the digest by which the repeat of a call without an Idempotency-Key is recognised. It covers the function, '
'the session and the arguments as they were sent.';
grant execute on function core.request_digest(core.endpoints, json) to authenticator;

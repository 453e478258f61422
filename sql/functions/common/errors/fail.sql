create or replace function core.fail(p_code text, p_detail text default null) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_error core.error_codes;
begin
    select * into strict v_error from core.error_codes where code = p_code;
    raise exception using
        errcode = v_error.code,
        message = v_error.message,
        -- Truncate the detail, because it may quote an argument of any length.
        detail = case
            when length(p_detail) > 500 then left(p_detail, 248) || ' … ' || right(p_detail, 249)
            else coalesce(p_detail, '')
        end,
        hint = coalesce(v_error.hint, '');
end
$$;

comment on function core.fail(text, text) is
'Raises one of the platform''s own errors. p_code is the SQLSTATE, the message and hint come from core.error_codes, and p_detail is the detail.';
grant execute on function core.fail(text, text) to saferoute_api, saferoute_auth, saferoute_live, saferoute_tasks, authenticator;

create or replace function core.fail_on_argument(p_code text, p_detail text, p_argument text) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_error constant core.error_codes := (select e from core.error_codes as e where e.code = p_code);
begin
    raise exception using
        errcode = v_error.code, message = v_error.message, hint = coalesce(v_error.hint, ''),
        detail = coalesce(p_detail, ''), column = coalesce(p_argument, '');
end
$$;

comment on function core.fail_on_argument(text, text, text) is
'Raises an error like core.fail, and names the argument to change, if any. The API returns it in the header Error- '
'Argument, so that an app need not read the English detail.';
grant execute on function core.fail_on_argument(text, text, text) to saferoute_api;

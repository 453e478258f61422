create or replace function core.require_operator() returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Use the session's role, because current_user changes inside security definer functions.
    v_role constant text := coalesce(nullif(current_setting('role'), 'none'), session_user);
begin
    if v_role not in ('web_operator', 'worker') and not has_schema_privilege(v_role, 'ops', 'usage') then
        raise insufficient_privilege using message = 'Only operators may call this function. Send a token with the role web_operator.';
    end if;
end
$$;

comment on function core.require_operator() is
'Raise 42501 unless the caller is an operator: web_operator, or a role that may use schema ops. Workers pass too, because they e-mail the concerns. Functions of ops call this if they can be reached through schema api.';

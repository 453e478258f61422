create or replace function core.call_undone(
    p_role text,
    p_read_only boolean,
    p_claims text,
    p_method text,
    p_path text,
    p_headers text,
    p_application text,
    p_statement text,
    p_arguments json,
    out body text,
    out status text,
    out headers text,
    out publications text,
    out row_count bigint,
    out total_count bigint
) returns record
language plpgsql volatile parallel unsafe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    perform set_config('request.is_dry_run', 'on', true);
    select c.* into body, status, headers, publications, row_count, total_count
    from core.call(
        p_role, p_read_only, p_claims, p_method, p_path, p_headers, p_application, p_statement, p_arguments
    ) as c;
    raise sqlstate 'SR180';
exception
    when sqlstate 'SR180' then
        publications := null;
end
$$;

comment on function core.call_undone(text, boolean, text, text, text, text, text, text, json) is
'Runs core.call for a request with Prefer: tx=rollback. It returns the response, but rolls back the call''s writes and publishes nothing to watchers. Functions that check a code refuse such a call (core.refuse_dry_run).';
grant execute on function core.call_undone(text, boolean, text, text, text, text, text, text, json) to authenticator;

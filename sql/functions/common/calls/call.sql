create or replace function core.call(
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
declare
    v_rows text := current_setting('request.rows', true);
begin
    -- A migration locks this table first, so that calls wait here. A call that waited inside a
    -- function would go on with that function's old body, and fail on the functions that the migration has dropped.
    lock table core.endpoints in access share mode;
    perform
        set_config('request.jwt.claims', p_claims, true),
        set_config('request.method', p_method, true),
        set_config('request.path', p_path, true),
        set_config('request.headers', p_headers, true),
        set_config('application_name', p_application, true),
        set_config('transaction_read_only', p_read_only::text, true),
        set_config('role', p_role, true);
    -- A consistency token is the flushed WAL position, so a DBA's default must not let the commit return earlier.
    if not p_read_only and current_setting('synchronous_commit') = 'off' then
        perform set_config('synchronous_commit', 'local', true);
    end if;
    -- Run the request in a separate statement from the one that sets the role. Within that same statement, privileges
    -- would still be checked against the login role (authenticator).
    execute p_statement into body, row_count, total_count using p_arguments;
    -- Check the row limit here, not in the API, so that a violation rolls back the call's writes.
    if v_rows = 'one' then
        -- The client asked for a single object. If the body is an array, require exactly one element and return that
        -- element. Return an object or a scalar unchanged.
        if body like '[%' then
            if json_array_length(body::json) <> 1 then
                raise sqlstate 'PGRST' using
                    message = json_build_object(
                        'code', 'PGRST116', 'message', 'Cannot coerce the result to a single JSON object',
                        'details', format('The result contains %s rows', json_array_length(body::json))
                    ),
                    detail = '{"status": 406, "headers": {}}';
            end if;
            body := body::json -> 0;
        end if;
    elsif v_rows <> '' and row_count > v_rows::bigint then
        raise sqlstate 'PGRST' using
            message = json_build_object(
                'code', 'PGRST124', 'message', 'Query result exceeds max-affected preference constraint',
                'details', format('The query affects %s rows', row_count)
            ),
            detail = '{"status": 400, "headers": {}}';
    end if;
    -- A write request that wrote nothing may be a retry, whose first attempt committed but was interrupted before it
    -- reached the standbys. The retry must therefore wait for the standbys too. A commit waits for them only if its
    -- transaction wrote WAL, so emit an empty WAL message.
    if not p_read_only and pg_current_xact_id_if_assigned() is null then
        perform pg_logical_emit_message(true, 'saferoute', '');
    end if;
    status := nullif(current_setting('response.status', true), '');
    headers := nullif(current_setting('response.headers', true), '');
    publications := '[' || nullif(current_setting('response.publications', true), '') || ']';
end
$$;

comment on function core.call(text, boolean, text, text, text, text, text, text, json) is
'Runs one API request in a single statement. It switches to p_role, sets the request''s claims, method, path and headers, and executes p_statement, which the API built from pg_proc, with p_arguments as $1. It returns the response body, its row count and, if requested, the total count. A function can set the HTTP status and headers through the transaction-local settings response.status and response.headers (a JSON array of one-key objects). publications is a JSON array of the messages that core.publish collected for watchers. The setting request.rows (see core.with_settings) limits the result: PGRST116 is raised if it is not exactly one object, and PGRST124 if it has too many rows. p_application becomes the application_name, to identify the request. All settings end with the transaction. The function is SECURITY INVOKER because a definer function cannot switch roles.';
grant execute on function core.call(text, boolean, text, text, text, text, text, text, json) to authenticator;

create or replace function ops.if_view_is_safe(p_arguments json, p_view text) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    c_names constant text[] := parse_ident(p_view);
    -- A cast to regclass would need the right to use the view's schema.
    c_view constant oid := (
        select c.oid
        from pg_catalog.pg_class as c inner join pg_catalog.pg_namespace as n on c.relnamespace = n.oid
        where n.nspname = c_names[1]::name and c.relname = c_names[2]::name
    );
begin
    if ops.leaked_table(c_view) is not null then
        raise sqlstate 'PGRST' using
            message = '{"code": "PGRST125", "message": "Invalid path specified in request URL"}',
            detail = '{"status": 404, "headers": {}}';
    end if;
    return p_arguments;
end
$$;

comment on function ops.if_view_is_safe(json, text) is
'Returns p_arguments for core.call, or answers with 404 if the view would leak personal data. The API asks at every '
'read, because a view, a grant or a role may have changed since it loaded its catalogue.';
grant execute on function ops.if_view_is_safe(json, text) to authenticator;

create or replace function ops.call_statements()
returns table (query text, calls bigint, total_ms float8, longest_ms float8)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_schema regnamespace;
begin
    select e.extnamespace into v_schema from pg_catalog.pg_extension as e
    where e.extname = 'pg_stat_statements';
    if not found then
        raise object_not_in_prerequisite_state;
    end if;
    return query execute format(
        'select s.query, s.calls, s.total_exec_time, s.max_exec_time from %s.pg_stat_statements as s '
        'inner join pg_catalog.pg_database as d on s.dbid = d.oid '
        'where d.datname = current_database() and s.query like $1',
        v_schema
    ) using '%/*action=''%';
exception when object_not_in_prerequisite_state then
    raise warning 'No calls are recorded, because pg_stat_statements is not set up.'
    using hint = 'See docs/how-to/tune-the-servers.md.';
end
$$;

comment on function ops.call_statements() is
'Returns the statements of API calls in pg_stat_statements. Without that optional extension, it only warns.';
grant execute on function ops.call_statements() to operator;

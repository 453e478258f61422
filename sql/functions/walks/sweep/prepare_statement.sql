create or replace function core.prepare_statement(p_name text, p_query text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_wanted constant text := format('prepare %I as %s', p_name, p_query);
    v_is_same boolean;
begin
    -- Compare the whole text. The session's login could have prepared anything under this name, and the caller would
    -- run it with more rights.
    select s.from_sql and s.statement = v_wanted into v_is_same
    from pg_catalog.pg_prepared_statements as s
    where s.name = p_name;
    if not v_is_same then
        execute format('deallocate %I', p_name);
    end if;
    if v_is_same is not true then
        execute v_wanted;
    end if;
end
$$;

comment on function core.prepare_statement(text, text) is
'Prepares p_query under p_name, unless the session already has exactly that statement. Call it in each transaction '
'that executes the statement, because a pooler may have changed the session.';
grant execute on function core.prepare_statement(text, text) to saferoute_tasks;

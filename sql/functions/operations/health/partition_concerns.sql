create or replace function core.partition_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'partitions', f.state, format('%s: %s', c.relname, f.says), f.remedy
    from ops.partition_health as h
    inner join pg_catalog.pg_class as c on h.parent = c.oid
    cross join jsonb_to_recordset(h.findings) as f (state text, says text, remedy text);
end
$$;

comment on function core.partition_concerns() is
'Lists what is wrong with the partitions, for ops.verdict.';

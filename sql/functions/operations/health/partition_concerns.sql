create or replace function core.partition_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'partitions', h.state, format('%s: %s', c.relname, p.sentence), null::text
    from ops.partition_health as h
    inner join pg_catalog.pg_class as c on h.parent = c.oid
    cross join unnest(h.problems) as p (sentence);
end
$$;

comment on function core.partition_concerns() is
'Lists what is wrong with the partitions, for ops.verdict.';

create or replace function core.replica_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'replicas', r.state, format('%s: %s', r.name, p.sentence), null::text
    from ops.replication_health as r
    cross join unnest(r.problems) as p (sentence)
    where r.state <> 'green'
    union all
    select
        'replicas', 'yellow', 'No server follows the primary: if its disk is lost, so is all since the last backup.',
        'Run `saferoute replicas add`.'
    where not exists (select from ops.replication_health);
end
$$;

comment on function core.replica_concerns() is
'Lists what is wrong with the replicas, for ops.verdict.';

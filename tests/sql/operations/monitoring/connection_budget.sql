-- Tests the view ops.connection_budget, which shows how many connections each role may use and is using.
select plan(6);

create function pg_temp.of(p_consumer text) returns ops.connection_budget
language sql as $$
select b.* from ops.connection_budget as b where b.consumer = p_consumer
$$;

select is((pg_temp.of('worker')).allowed, 60, 'the worker role has a limit of 60 connections');
alter role worker connection limit 7;
select is((pg_temp.of('worker')).allowed, 7, 'the budget follows ALTER ROLE ... CONNECTION LIMIT');
select
    is(
        sum(b.allowed), current_setting('max_connections')::bigint, 'the API gets all connections that are not reserved for others'
    )
from ops.connection_budget as b
where b.consumer <> 'everybody';
select cmp_ok((pg_temp.of('superusers')).used, '>=', 1, 'open connections are counted');
select is(sum(b.used)::integer, (pg_temp.of('everybody')).used, 'each connection is counted once')
from ops.connection_budget as b
where b.consumer <> 'everybody';
set local role operator;
select isnt_empty('select * from ops.connection_budget', 'operators can read the connection budget');
reset role;

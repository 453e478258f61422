create or replace function tasks.vacuum_holders() returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select coalesce(json_object_agg(h.holder, h.transactions), '{}') from ops.vacuum_holders() as h
$$;

comment on function tasks.vacuum_holders() is
'Returns for how many transactions each holder has held back vacuum, for the metric '
'saferoute_vacuum_held_transactions.';
alter function tasks.vacuum_holders() owner to saferoute_tasks;
grant execute on function tasks.vacuum_holders() to worker;

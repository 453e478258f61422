create or replace function tasks.keep_claims(p_claim_ids uuid[], p_lease interval default '30 s') returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.keep_claims(p_claim_ids, p_lease)
$$;

comment on function tasks.keep_claims(uuid[], interval) is
'Renews the leases of send attempts that are still running, so that they expire p_lease from now. The default lease is long enough to outlast a database failover.';
alter function tasks.keep_claims(uuid[], interval) owner to saferoute_tasks;
grant execute on function tasks.keep_claims(uuid[], interval) to worker;

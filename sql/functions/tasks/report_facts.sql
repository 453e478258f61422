create or replace function tasks.report_facts(p_claim_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.claimed_walk_facts(p_claim_id)
$$;

comment on function tasks.report_facts(uuid) is
'Returns the data for the report of a walk (core.walk_facts), or null if the claim has ended.';
alter function tasks.report_facts(uuid) owner to saferoute_tasks;
grant execute on function tasks.report_facts(uuid) to worker;

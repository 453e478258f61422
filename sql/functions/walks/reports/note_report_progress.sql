create or replace function tasks.note_report_progress(p_claim_id uuid, p_done integer, p_lease interval default '2 minutes') returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    update core.reports as r
    set done = p_done, claimed_until = clock_timestamp() + p_lease
    where r.claim_id = p_claim_id and r.state = 'running';
    return found;
end
$$;

comment on function tasks.note_report_progress(uuid, integer, interval) is
'Record how many parts of a report are done, and renew the lease for p_lease. Returns false if another worker now holds the lease or the report was deleted.';
alter function tasks.note_report_progress(uuid, integer, interval) owner to saferoute_tasks;
grant execute on function tasks.note_report_progress(uuid, integer, interval) to worker;

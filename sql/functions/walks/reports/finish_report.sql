create or replace function tasks.finish_report(p_claim_id uuid, p_media_type text, p_content bytea) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    update core.reports as r
    set state = 'ready', done = r.total, media_type = p_media_type, content = p_content, ended_at = clock_timestamp(),
        claim_id = null, claimed_until = null, error = null
    where r.claim_id = p_claim_id and r.state = 'running';
    return found;
end
$$;

comment on function tasks.finish_report(uuid, text, bytea) is
'Store a finished report. Returns false if another worker now holds the lease or the report was deleted.';
alter function tasks.finish_report(uuid, text, bytea) owner to saferoute_tasks;
grant execute on function tasks.finish_report(uuid, text, bytea) to worker;

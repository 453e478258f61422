create or replace function core.finish_report(p_claim_id uuid, p_media_type text, p_content bytea) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.reports as r
    set state = 'ready', done = r.total, media_type = p_media_type, content = p_content, ended_at = clock_timestamp(),
        claim_id = null, claimed_until = null
    where r.claim_id = p_claim_id and r.state = 'running';
    return found;
end
$$;

comment on function core.finish_report(uuid, text, bytea) is
'Store a finished report. Returns false if another worker now holds the lease or the report was deleted.';
grant execute on function core.finish_report(uuid, text, bytea) to saferoute_tasks;

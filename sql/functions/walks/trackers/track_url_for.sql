create or replace function tasks.track_url_for(p_digest bytea) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.track_url() from core.trackers as t where t.digest = p_digest
$$;

comment on function tasks.track_url_for(bytea) is
'Returns core.track_url() if a tracker has this key digest, and otherwise null.';
alter function tasks.track_url_for(bytea) owner to saferoute_tasks;
grant execute on function tasks.track_url_for(bytea) to authenticator;

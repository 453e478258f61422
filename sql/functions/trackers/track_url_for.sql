create or replace function core.track_url_for(p_digest bytea) returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select core.track_url() from core.trackers as t where t.digest = p_digest
$$;

comment on function core.track_url_for(bytea) is 'Returns core.track_url() if a tracker has this key digest, and otherwise null.';
grant execute on function core.track_url_for(bytea) to saferoute_tasks;

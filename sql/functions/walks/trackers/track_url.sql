create or replace function core.track_url() returns text
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select s.public_url || '/track' from core.site as s
$$;

comment on function core.track_url() is 'Returns the public URL to which tracker apps send positions.';
grant execute on function core.track_url() to saferoute_api, saferoute_tasks;

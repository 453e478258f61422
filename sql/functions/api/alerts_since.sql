create or replace function api.alerts_since(seq bigint default 0) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.alerts_since(core.require_user(), seq)
$$;

comment on function api.alerts_since(bigint) is
'List your alert notifications after sequence number seq. The response has up to 500 entries, oldest first, about your own alerts and those of your walkers. last_seq is the latest sequence number in your inbox. To get more, call again with the last seq that you received.';
alter function api.alerts_since(bigint) owner to saferoute_api;
grant execute on function api.alerts_since(bigint) to authenticated;

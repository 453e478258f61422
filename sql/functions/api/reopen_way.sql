create or replace function api.reopen_way(closure_id bigint) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select ops.reopen_way(closure_id)
$$;

comment on function api.reopen_way(bigint) is
'Remove a closure that `close_way` has made, and return it. Its ways reopen unless something else closes them too. '
'To end a closure from a file, load that file again without it.';
alter function api.reopen_way(bigint) owner to saferoute_api;
grant execute on function api.reopen_way(bigint) to web_operator;

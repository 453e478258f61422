create or replace function api.leave_walker(contact_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.leave_walker(core.require_user(), contact_id)
$$;

comment on function api.leave_walker(uuid) is
'Stop being a walker''s emergency contact. contact_id is from my_walkers. You get no further message, and the walker sees that you have withdrawn.';
alter function api.leave_walker(uuid) owner to saferoute_api;
grant execute on function api.leave_walker(uuid) to authenticated;

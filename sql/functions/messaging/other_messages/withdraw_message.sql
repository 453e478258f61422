create or replace function core.withdraw_message(p_message_id uuid) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.outbound_messages as m set status = 'failed', parameters = '{}'
where m.message_id = p_message_id and m.status = 'queued'
$$;

comment on function core.withdraw_message(uuid) is
'Gives up a queued message, and erases its parameters, which may hold a code or a link. A message that a worker has '
'claimed or sent stays as it is.';

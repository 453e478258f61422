create or replace function core.postpone_notice(p_message_id uuid) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.outbound_messages as m set next_attempt_at = clock_timestamp() + interval '45 seconds'
where m.message_id = p_message_id and m.next_attempt_at <= clock_timestamp()
$$;

comment on function core.postpone_notice(uuid) is
'Puts off a notice for which core.is_outdated_notice is true. It is kept until it expires, because the alarm that has '
'left meanwhile may still be reported as lost.';
grant execute on function core.postpone_notice(uuid) to saferoute_tasks;

create or replace function core.is_outdated_notice(p_message core.outbound_messages) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_message.template <> 'nobody_reached' then
        return false;
    end if;
    return not core.has_reached_nobody(p_message.user_id, '0') or not exists (
        select from core.shown_open_alerts as a where a.alert_id = (p_message.parameters #>> '{event,alert_id}')::uuid
    );
end
$$;

comment on function core.is_outdated_notice(core.outbound_messages) is
'Returns whether a message would tell a walker that her alert has reached nobody, although that is no longer so.';
grant execute on function core.is_outdated_notice(core.outbound_messages) to saferoute_tasks;

create or replace function core.message_kind(p_template text, p_parameters jsonb) returns text
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case
    when p_template = 'nobody_reached' and p_parameters #>> '{event,cause}' = 'sos' then 'unheard_call'
    when p_template in ('nobody_reached', 'own_alarm_raised') then 'own_alarm'
    when p_parameters #>> '{event,type}' = 'watch' then 'warning'
    when p_template = 'ended_without_code' then 'news'
    when p_parameters #>> '{event,type}' in ('alert', 'sos_received') then 'end'
    when p_template = 'reply_acknowledged' then 'thanks'
    when p_template in ('sign_up', 'reset_password', 'verify') then 'code'
    else 'other'
end
$$;

comment on function core.message_kind(text, jsonb) is
'Returns the row of core.message_kinds to which a message belongs.';
grant execute on function core.message_kind(text, jsonb) to saferoute_api, saferoute_auth, saferoute_tasks;

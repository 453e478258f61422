create or replace function ops.resume_alert(p_alert_id uuid, p_contact_id uuid, p_means text) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts := core.lock_alert(p_alert_id);
    v_content constant jsonb := jsonb_build_object('contact_id', p_contact_id, 'means', p_means);
    v_entries core.inbox_entries[];
begin
    if v_alert.ended_at is not null and not ops.may_reopen(v_alert, p_contact_id) then
        return false;
    end if;
    perform set_config('synchronous_commit', 'on', true);
    perform core.append_alert_event(p_alert_id, 'not_safe', null, v_content);
    if v_alert.ended_at is not null then
        v_alert := ops.reopen_alert(p_alert_id, v_content);
        v_entries := core.notify_walker(v_alert, 'reopened');
    else
        update core.owed_messages as o set due_at = clock_timestamp()
        where o.alert_id = p_alert_id and o.kind = 'no_news';
        if not found then
            return false;
        end if;
        perform core.forget_helpers(p_alert_id);
    end if;
    perform core.add_inbox_entries(v_entries || core.send_owed(v_alert));
    return true;
end
$$;

comment on function ops.resume_alert(uuid, uuid, text) is
'Records a contact''s word that the walker is not safe. Returns whether everybody is alerted again, because the '
'escalation was paused or that contact may reopen the alert. It is SECURITY DEFINER because it notifies the walker.';
grant execute on function ops.resume_alert(uuid, uuid, text) to saferoute_api, saferoute_tasks;

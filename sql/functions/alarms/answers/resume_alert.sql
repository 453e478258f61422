create or replace function ops.resume_alert(p_alert_id uuid, p_contact_id uuid, p_means text, p_has_words boolean)
returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts := core.lock_alert(p_alert_id);
    v_content constant jsonb := jsonb_build_object('contact_id', p_contact_id, 'means', p_means);
    v_entries core.inbox_entries[];
begin
    if v_alert.ended_at is not null then
        if not ops.may_reopen(v_alert, p_contact_id) then
            return false;
        end if;
        perform core.append_alert_event(p_alert_id, 'not_safe', null, v_content);
        v_alert := ops.reopen_alert(p_alert_id, v_content);
        v_entries := core.notify_walker(v_alert, 'reopened');
    elsif v_alert.state = 'acknowledged' then
        v_alert := core.apply_alert_event(v_alert, 'objected', 'contact', v_content);
        perform core.forget_helpers(p_alert_id);
        v_entries := core.notify_walker(v_alert, 'resumed');
    elsif not core.has_objected(p_alert_id, p_contact_id) then
        v_alert := core.apply_alert_event(v_alert, 'objected', 'contact', v_content);
    elsif p_has_words then
        v_alert := core.apply_alert_event(v_alert, 'worried', 'contact', v_content);
    end if;
    perform core.add_inbox_entries(v_entries || core.send_owed(v_alert));
    return true;
end
$$;

comment on function ops.resume_alert(uuid, uuid, text, boolean) is
'Acts on a contact''s word that the walker is not safe, which is bad news for everybody. A repeat is further news only '
'if it brings words. Returns false if the alert has ended, and that contact may not reopen it. It is SECURITY DEFINER '
'because it notifies the walker.';
grant execute on function ops.resume_alert(uuid, uuid, text, boolean) to saferoute_api, saferoute_tasks;

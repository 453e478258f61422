create or replace function ops.resume_alert(p_alert_id uuid, p_contact_id uuid, p_means text, p_has_words boolean)
returns void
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
            -- His page may be that of a closed alert which a later one has replaced.
            perform ops.resume_alert(a.alert_id, p_contact_id, p_means, p_has_words)
            from core.alerts as a
            where
                v_alert.ended_by_role = 'contact' and not v_alert.is_drill and not a.is_drill
                and a.user_id = v_alert.user_id and a.raised_at > v_alert.raised_at
                and core.is_unsettled(a.ended_at, a.provisional_until)
                and exists (
                    select from core.alert_deliveries as d
                    where
                        d.alert_id = a.alert_id and d.contact_id = p_contact_id
                        and core.has_consent(a.alert_id, p_contact_id, d.recipient_id, d.address)
                );
            return;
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
end
$$;

comment on function ops.resume_alert(uuid, uuid, text, boolean) is
'Acts on a contact''s word that the walker is not safe, which is bad news for everybody. A repeat is further news only '
'if it brings words. An alert that has ended is reopened if that contact may do so. It is SECURITY DEFINER '
'because it notifies the walker.';
grant execute on function ops.resume_alert(uuid, uuid, text, boolean) to saferoute_api, saferoute_tasks;

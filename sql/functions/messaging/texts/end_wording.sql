create or replace function core.end_wording(p_alert core.alerts, p_delivery core.alert_deliveries, p_known_news integer)
returns jsonb
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ended constant jsonb := core.who_ended(p_alert, p_delivery.contact_id);
    v_other constant record := ops.other_open_alarm(p_alert.alert_id, p_delivery.contact_id, p_delivery.address);
    v_warned core.alert_deliveries;
begin
    if core.tells_words(p_delivery.kind) then
        return v_ended || jsonb_build_object('template', p_delivery.kind);
    elsif v_other.kind is not null then
        select d.* into v_warned from core.alert_deliveries as d where d.delivery_id = v_other.delivery_id;
        perform core.copy_alert_messages(p_alert.alert_id, v_warned.alert_id)
        where p_alert.ended_by_role = 'contact' and p_known_news < p_alert.news;
        return v_ended || jsonb_build_object(
            'template', case
                when v_other.kind = 'duress' then 'no_all_clear'
                when p_known_news < p_alert.call_news then 'other_alarm_after_call'
                else 'other_alarm_open'
            end,
            'link', core.make_alert_link(v_warned)
        );
    end if;
    return v_ended || jsonb_build_object('template', case
        when p_alert.ended_by_role = 'operator' then 'resolved_by_operator'
        when p_alert.ended_by_role is distinct from 'contact' then p_delivery.kind
        when p_known_news < p_alert.call_news and p_delivery.contact_id = p_alert.ended_by then 'called_again'
        when p_known_news < p_alert.call_news then 'resolved_after_call'
        when v_ended ->> 'ended_by_name' is not null then 'resolved_by_name'
        else 'resolved_by_contact'
    end, 'raised_at', coalesce(p_alert.last_called_at, core.called_at(p_alert)));
end
$$;

comment on function core.end_wording(core.alerts, core.alert_deliveries, integer) is
'Chooses the template for a message about an alert that has ended, and returns it with who ended it. If another '
'alert of the walker is open, the news of the end is no all-clear, and has that alert''s link.';
grant execute on function core.end_wording(core.alerts, core.alert_deliveries, integer) to saferoute_tasks;

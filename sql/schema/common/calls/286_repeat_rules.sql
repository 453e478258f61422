-- The calls whose late repeat could undo something newer. core.judge_repeat states the rule, and
-- tests/contract/clients/test_repeats.py checks it against every function of schema api that writes.
create table if not exists core.repeat_rules (
    endpoint text primary key,
    topic text not null,
    present_state text,
    item_key text,
    check ((topic = 'alert') = (present_state is null))
);
comment on table core.repeat_rules is
'The calls that end, close, pause or overwrite something, and so can undo something newer if they are repeated.';
comment on column core.repeat_rules.endpoint is 'The function of schema api.';
comment on column core.repeat_rules.topic is
'What the call changes. A call is overtaken by a later one of the same caller and topic, about the same walk or '
'place. A call of the topic alert is overtaken by bad news, whoever brings it.';
comment on column core.repeat_rules.present_state is
'The SQL expression that answers an overtaken call, in the shape of the function''s own response. It runs as the '
'caller, with the arguments in $1. It is null for the topic alert, whose functions always run.';
comment on column core.repeat_rules.item_key is
'If present_state is a list, the argument that names the item to answer with; null to answer with all of it.';
grant select on core.repeat_rules to authenticator;

insert into core.repeat_rules (endpoint, topic, present_state, item_key)
select
    e.endpoint,
    r.topic,
    r.present_state,
    r.item_key
from (
    values
    ('acknowledge_alert acknowledge_by_link resolve_alert resolve_by_link', 'alert', null, null),
    ('cancel_sos end_all_alerts check_in_by_link', 'alert', null, null),
    ('set_alert_settings', 'settings', 'api.my_alert_settings()', null),
    ('start_code_reset stop_code_reset', 'code_reset', 'api.my_alert_settings()', null),
    ('watch_journey extend_watch replace_route set_ride', 'watch', $$api.my_watch(($1 ->> 'journey_id')::uuid)$$, null),
    ('set_walk_note', 'note', $$api.my_watch(($1 ->> 'journey_id')::uuid)$$, null),
    ('continue_walk', 'device', $$api.my_watch(($1 ->> 'journey_id')::uuid)$$, null),
    ('add_geofence remove_geofence', 'geofence', $$api.my_watch(($1 ->> 'journey_id')::uuid) -> 'geofences'$$, null),
    ('add_contact update_contact remove_contact', 'contact', 'api.my_contacts()', 'contact_id'),
    ('reorder_contacts', 'contact', 'api.my_contacts()', null),
    ('accept_contact decline_contact withdraw_contact', 'consent', $$api.contact_invitation($1 ->> 'token')$$, null),
    ('connect_messenger disconnect_messenger', 'messenger', $$api.contact_invitation($1 ->> 'token')$$, null),
    ('connect_contact', 'walker', $$api.contact_invitation($1 ->> 'token')$$, null),
    ('leave_walker', 'walker', 'null', null),
    ('add_browser add_device remove_endpoint', 'endpoint', 'api.my_endpoints()', 'endpoint_id'),
    ('save_place remove_place', 'place', 'api.my_places()', 'place_id'),
    ('request_report remove_report', 'report', 'api.my_reports()', 'report_id'),
    ('decide_incidents', 'moderation', 'json_build_array()', null)
) as r (endpoints, topic, present_state, item_key)
cross join string_to_table(r.endpoints, ' ') as e (endpoint)
on conflict (endpoint) do update set
    topic = excluded.topic, present_state = excluded.present_state, item_key = excluded.item_key;

-- How repeats of writes are recognised. tests/contract/clients/test_repeats.py checks every repeatable endpoint.
-- This file runs late, because the other files must have listed their endpoints.
update core.endpoints set needs_key = true
where endpoint in (
    'acknowledge_alert', 'acknowledge_by_link', 'add_contact', 'cancel_sos', 'check_in_by_link', 'connect_messenger',
    'continue_walk', 'end_all_alerts', 'end_journey', 'leave_walker', 'remove_place', 'request_report',
    'resolve_alert', 'resolve_by_link', 'resume_by_link', 'save_place', 'set_ride', 'set_walk_note', 'start_code_reset',
    'stop_code_reset', 'watch_journey'
);

insert into core.endpoints (endpoint, class, replayed_by) values
('accept_contact', 'writes', 'contact_invitation'),
('acknowledge_by_link', 'sos', 'alert_by_link'),
('connect_messenger', 'codes', 'contact_invitation'),
('decline_contact', 'writes', 'contact_invitation'),
('disconnect_messenger', 'writes', 'contact_invitation'),
('resolve_by_link', 'sos', 'alert_by_link'),
('resume_by_link', 'sos', 'alert_by_link'),
('withdraw_contact', 'writes', 'contact_invitation')
on conflict (endpoint) do update set replayed_by = excluded.replayed_by;

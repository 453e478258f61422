-- How repeats of writes are recognised. tests/contract/clients/test_repeats.py checks every repeatable endpoint.
-- This file runs late, because the other files must have listed their endpoints.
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

insert into core.endpoints (endpoint, class, needs_key)
select
    r.endpoint,
    'writes' as class,
    true as needs_key
from core.repeat_rules as r
on conflict (endpoint) do update set needs_key = excluded.needs_key;

-- A retry by the platform itself must not count a wrong code twice, or alert everybody again.
update core.endpoints set needs_key = true
where endpoint in ('end_journey', 'resume_by_link');

-- A contact who has connected their own account can see the rows of core.contacts that refer to that account, and can
-- withdraw their consent.
drop policy if exists seen_by_contact on core.contacts;
create policy seen_by_contact on core.contacts for select to saferoute_api
using (contact_user_id = (select core.current_user_id()));
drop policy if exists left_by_contact on core.contacts;
create policy left_by_contact on core.contacts for update to saferoute_api
using (contact_user_id = (select core.current_user_id()))
with check (contact_user_id = (select core.current_user_id()) and state in ('declined', 'withdrawn'));

drop policy if exists left_by_contact on core.contact_consents;
create policy left_by_contact on core.contact_consents for insert to saferoute_api
with check (means = 'account' and event in ('declined', 'withdrawn') and exists (
    select from core.contacts as c
    where c.contact_id = contact_consents.contact_id and c.contact_user_id = (select core.current_user_id())
));

insert into core.endpoints (endpoint, class, is_repeatable) values
('leave_walker', 'writes', true)
on conflict (endpoint) do update set class = excluded.class, is_repeatable = excluded.is_repeatable;

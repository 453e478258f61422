-- Row-level security for outbound messages. The API cannot insert a message in another user's name. It can read none.
alter table core.outbound_messages enable row level security;
drop policy if exists own_rows on core.outbound_messages;
create policy own_rows on core.outbound_messages for insert to saferoute_api
with check (user_id is null or user_id = (select core.current_user_id()));
drop policy if exists new_rows on core.outbound_messages;
create policy new_rows on core.outbound_messages for insert to saferoute_auth with check (true);

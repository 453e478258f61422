-- Workers can access every row, because they send the messages of all users.
drop policy if exists every_row on core.outbound_messages;
create policy every_row on core.outbound_messages to saferoute_tasks using (true);

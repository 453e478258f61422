-- migration: pre
-- Channels become rows of core.channels, so no table lists them in a constraint. The constraints keep their names
-- until the next migration, because earlier ones validate them.

-- squawk-ignore ban-drop-constraint
alter table if exists core.alert_deliveries drop constraint if exists alert_deliveries_channel_check,
add constraint alert_deliveries_channel_check check (true) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.outbound_messages drop constraint if exists outbound_messages_channel_check,
add constraint outbound_messages_channel_check check (true) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.delivery_policies drop constraint if exists delivery_policies_channel_check,
add constraint delivery_policies_channel_check check (true) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.message_costs drop constraint if exists message_costs_channel_check,
add constraint message_costs_channel_check check (true) not valid;

-- squawk-ignore ban-drop-constraint
alter table if exists core.message_limits drop constraint if exists message_limits_channel_check,
add constraint message_limits_channel_check check (true) not valid;

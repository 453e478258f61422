-- migration: post
-- The small tables that operators edit accept only known channels. The large ones get no foreign key, because every
-- SOS would lock the same rows of core.channels.

-- squawk-ignore ban-drop-constraint
alter table core.delivery_policies drop constraint if exists delivery_policies_channel_fkey,
-- squawk-ignore adding-foreign-key-constraint, constraint-missing-not-valid
add constraint delivery_policies_channel_fkey foreign key (channel) references core.channels;

-- squawk-ignore ban-drop-constraint
alter table core.message_costs drop constraint if exists message_costs_channel_fkey,
-- squawk-ignore adding-foreign-key-constraint, constraint-missing-not-valid
add constraint message_costs_channel_fkey foreign key (channel) references core.channels;

-- squawk-ignore ban-drop-constraint
alter table core.message_limits drop constraint if exists message_limits_channel_fkey,
-- squawk-ignore adding-foreign-key-constraint, constraint-missing-not-valid
add constraint message_limits_channel_fkey foreign key (channel) references core.channels;

-- squawk-ignore ban-drop-constraint
alter table core.alert_deliveries drop constraint if exists alert_deliveries_channel_check;

-- squawk-ignore ban-drop-constraint
alter table core.outbound_messages drop constraint if exists outbound_messages_channel_check;

-- squawk-ignore ban-drop-constraint
alter table core.delivery_policies drop constraint if exists delivery_policies_channel_check;

-- squawk-ignore ban-drop-constraint
alter table core.message_costs drop constraint if exists message_costs_channel_check;

-- squawk-ignore ban-drop-constraint
alter table core.message_limits drop constraint if exists message_limits_channel_check;

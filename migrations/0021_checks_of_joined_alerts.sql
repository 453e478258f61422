-- migration: data slow
-- also applied as sha256:cb22db4ab4f7596f7d6f2bbfa6276d9784cff4cb8b11e8e746f0a388fd1f1c69
-- Validate the widened checks here, where readers and writers do not wait for it.

alter table core.alerts validate constraint alerts_cause_check;
alter table core.escalation_steps validate constraint escalation_steps_cause_check;
alter table core.alert_deliveries validate constraint alert_deliveries_channel_check;
alter table core.delivery_policies validate constraint delivery_policies_channel_check;
alter table core.outbound_messages validate constraint outbound_messages_channel_check;
alter table core.message_costs validate constraint message_costs_channel_check;
alter table core.message_limits validate constraint message_limits_scope_check;
alter table core.contact_consents validate constraint contact_consents_means_check;

create or replace trigger _500_copy_to_alerts
after insert or delete or update of name, from_name, channel, address, language, priority, state, contact_user_id
on core.contacts
for each row execute function ops.tg_contacts__copy_to_alerts();

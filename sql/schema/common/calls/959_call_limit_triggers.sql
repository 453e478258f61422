-- Notify the API processes when one of these limits changes, so that they reload their cached copy.
create or replace trigger _100_notify
after insert or update or delete on core.call_costs
for each statement execute function core.tg_catalogue__notify();
create or replace trigger _100_notify
after insert or update or delete on core.body_limits
for each statement execute function core.tg_catalogue__notify();

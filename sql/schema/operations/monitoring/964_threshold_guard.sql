create or replace trigger _100_refuse_removal
before delete or truncate or update of name on ops.thresholds
for each statement execute function core.tg_thresholds__refuse_removal();

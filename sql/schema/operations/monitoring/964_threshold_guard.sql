create or replace trigger _100_refuse_deletion
before delete on ops.thresholds
for each row execute function core.tg_thresholds__refuse_removal();

create or replace trigger _100_refuse_renaming
before update of name on ops.thresholds
for each row when (new.name <> old.name)
execute function core.tg_thresholds__refuse_removal();

create or replace trigger _100_refuse_truncation
before truncate on ops.thresholds
for each statement execute function core.tg_thresholds__refuse_removal();

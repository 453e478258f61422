-- Keep pg_partman from losing crimes, or the positions of open alerts. pg_dump omits triggers on an extension's table,
-- but every restore ends by refreshing the materialized views, and this one then creates the triggers again.
create materialized view if not exists core.part_config_guard as
select true as has_run from core.guard_part_config();
comment on materialized view core.part_config_guard is 'Restores our triggers on partman.part_config after pg_dump.';

create or replace trigger _100_refuse_slip
before update of kept_for on core.retentions
for each row when (new.needs_choice and new.kept_for is not null and new.kept_for is distinct from old.kept_for)
execute function core.tg_retentions__refuse_slip();

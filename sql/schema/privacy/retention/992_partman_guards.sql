-- Keep pg_partman from losing crimes, or the positions of open alerts.
select core.guard_part_config();

-- migration: data
-- Let pg_partman's usual maintenance include our tables. A mistyped retention could drop every past period, so such a
-- table stays excluded.
update partman.part_config as c set
    automatic_maintenance = 'on',
    retention_keep_table = c.retention_keep_table or s.parent <> 'core.journey_points'::regclass
    or coalesce(r.archive_days <> 0, true)
from core.partition_sets as s cross join core.retention_choice as r
where c.parent_table = core.qualified_name(s.parent) and core.retention_mistake(s.parent) is null;

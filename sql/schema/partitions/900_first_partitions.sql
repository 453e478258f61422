-- Create the time partitions before registering the tables with pg_partman. It then finds existing partitions and does
-- not create any itself.
select core.ensure_partitions();
select core.register_partitions(parent) from core.partition_sets;

-- Vacuum and statistics settings of the tables whose rows are rewritten all the time. They stand here, and not in the
-- tables' definitions, so that they also reach existing databases. None of these statements blocks a read or a write.
--
-- By default a table is vacuumed once a fifth of its rows are dead. In these tables a few current rows are rewritten
-- among many old ones, so the index entries that every sweep reads would be mostly dead by then.
alter table core.watches set (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0.02);
alter table core.alert_deliveries set (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0.02);
alter table core.outbound_messages set (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0.02);

-- By default a table is analysed once a tenth of its rows have changed, which here is at every visit of autovacuum.
-- The updates hardly change the statistics, so wait until there have been five changes for each row.
alter table core.watches set (autovacuum_analyze_scale_factor = 5);
alter table core.live_positions set (autovacuum_analyze_scale_factor = 5);
alter table core.trackers set (autovacuum_analyze_scale_factor = 5);
-- A delivery changes about four times in its life, so this waits for about a quarter more deliveries.
alter table core.alert_deliveries set (autovacuum_analyze_scale_factor = 1);

-- To cut empty pages off a table, vacuum locks it exclusively, so alarms would wait. These tables soon fill such pages
-- again. The task queues get the same setting in ops/database/schema/queues.py.
alter table core.watches set (vacuum_truncate = off);
alter table core.live_positions set (vacuum_truncate = off);
alter table core.trackers set (vacuum_truncate = off);
do $$
declare
    v_table regclass;
begin
    foreach v_table in array core.rehearsed_tables() loop
        execute format('alter table %s set (vacuum_truncate = off)', v_table);
    end loop;
end
$$;

-- People's positions get no statistics. A migration does the same for existing partitions, and deletes what is stored.
select core.skip_position_statistics(c.oid)
from pg_catalog.pg_class as c
where
    c.relnamespace = 'core'::regnamespace and c.relkind in ('r', 'p') and not c.relispartition
    and pg_has_role(c.relowner, 'usage');

-- New leaf partitions get a small sample when they are created. Give it also to the existing leaves that will still
-- receive positions.
select core.sample_lightly(l.leaf)
from core.periods('core.journey_points') as p
cross join lateral core.leaves(p.period) as l
inner join pg_catalog.pg_attribute as a on l.leaf = a.attrelid and a.attname = 'geom'
inner join pg_catalog.pg_class as c on l.leaf = c.oid
where p.upper_bound > now() and coalesce(a.attstattarget, -1) = -1 and pg_has_role(c.relowner, 'usage');

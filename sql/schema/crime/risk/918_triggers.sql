-- Statement triggers on a partitioned table do not fire for writes made directly to one of its partitions. That does no
-- harm here: core.add_leaf only moves rows between partitions, which does not change the risk, and
-- core.city_risk_inputs detects when a month's partition has been dropped.
create or replace trigger _100_keep_inserted after insert on core.crime_data
referencing new table as new_rows
for each statement execute function core.tg_crime_data__inserted();
create or replace trigger _100_keep_updated after update on core.crime_data
referencing old table as old_rows new table as new_rows
for each statement execute function core.tg_crime_data__updated();
create or replace trigger _100_keep_deleted after delete on core.crime_data
referencing old table as old_rows
for each statement execute function core.tg_crime_data__deleted();

-- Use a row trigger, because a statement trigger would also fire when an upgrade inserts the built-in rules again
-- without changing any.
create or replace trigger _100_recount after insert or update or delete on core.crime_precision
for each row execute function core.tg_crime_precision__changed();

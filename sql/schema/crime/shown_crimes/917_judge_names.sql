-- These triggers must fire before those that copy the crimes for analysts.
create or replace trigger _050_judge_inserted after insert on core.crime_data
referencing new table as changed
for each statement execute function core.tg_crime_data__judge_names();
create or replace trigger _050_judge_updated after update on core.crime_data
referencing new table as changed
for each statement execute function core.tg_crime_data__judge_names();

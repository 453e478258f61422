create or replace view core.analysts_crimes as
select
    c.city_id,
    c.city,
    c.month,
    c.occurred_at,
    c.local_time,
    c.nth,
    c.time_precision,
    c.category,
    c.geom
from core.published_crimes as c
-- The planner expects nearly all rows to pass this test. With `<> all`, it would guess that ten months are detached.
where nullif(c.period_start = any((select analytics.detached_periods())::timestamptz[]), true) is not null;
comment on view core.analysts_crimes is 'The rows of core.published_crimes, without the months that pg_partman or a DBA has detached or dropped since. All readers use this view.';
grant select on core.analysts_crimes to saferoute_api;

create or replace trigger _200_publish_inserted after insert on core.crime_data
referencing new table as changed
for each statement execute function core.tg_crime_data__publish();
create or replace trigger _200_publish_deleted after delete on core.crime_data
referencing old table as changed
for each statement execute function core.tg_crime_data__publish();
create or replace trigger _200_publish_updated_from after update on core.crime_data
referencing old table as changed
for each statement execute function core.tg_crime_data__publish();
create or replace trigger _200_publish_updated_to after update on core.crime_data
referencing new table as changed
for each statement execute function core.tg_crime_data__publish();
create or replace trigger _200_publish_truncated after truncate on core.crime_data
for each statement execute function core.tg_crimes__publish_anew();

-- This trigger must fire before _100_recount, because everybody takes the lock of imports before that of the risk.
create or replace trigger _050_publish after insert or update or delete on core.crime_precision
for each row execute function core.tg_crimes__publish_anew();

create or replace trigger _050_publish after insert or delete or update of name, time_zone, walkable_bounds on core.cities
for each row execute function core.tg_cities__publish();

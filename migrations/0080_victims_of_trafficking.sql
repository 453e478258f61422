-- migration: data slow
-- also applied as sha256:f1c81af7db95a8dc7aa4f493ea84b9f5ab59e5ae93014296e0569ff009cfb6be
-- Trafficking was stored as "other", and so shown with its exact place and time.
select pg_advisory_xact_lock(hashtext('saferoute import'));

update core.crime_category_words set category = 'human trafficking'
where words = 'human trafficking' and category = 'other';

-- A detached month may be attached again.
select core.protect_trafficking(k.period)
from core.known_periods as k inner join pg_catalog.pg_class as c on k.period = c.oid
where k.parent = 'core.crime_data'::regclass and not c.relispartition;

-- The refresh also moves these crimes in the counts that routes and tiles show.
select core.refresh_risk()
where core.protect_trafficking('core.crime_data');

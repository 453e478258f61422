-- migration: data slow
-- notice: This upgrade calculates the risk again, from crimes as they are shown. Hidden crimes no longer add to it,
-- notice: and the streets of a source whose crimes are all hidden become unknown. If you hide crimes, or show them
-- notice: by `area`, read docs/how-to/upgrade.md#from-160.

-- The stored risk gives away the places and hours of coarsened and hidden crimes.
select pg_advisory_xact_lock(hashtext('core.refresh_risk'));

update core.risk_tests set street_weight = null;

select core.refresh_city_risk(r.city_id, '{}') from core.city_risk as r;

select core.refresh_usable_sources();

select core.refresh_city_cells();

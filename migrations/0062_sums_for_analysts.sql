-- migration: data slow
-- also applied as sha256:680f4da0d545b20e87308b86ff57e4a4d07c8f1fa0add560e61b0922abb8bbc8
-- Fill the tables from which the analysts' views now calculate the risk.
select core.refresh_time_of_day_factors(r.city_id) from core.city_risk as r;
select core.refresh_city_cells();

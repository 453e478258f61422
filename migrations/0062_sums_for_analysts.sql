-- migration: data
-- Fill the tables from which the analysts' views now calculate the risk.
select core.refresh_time_of_day_factors(r.city_id) from core.city_risk as r;
select core.refresh_city_cells();

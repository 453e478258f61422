-- migration: pre
-- Which year of a city's crimes core.recent_crimes holds.

alter table core.city_risk add column if not exists last_year tstzrange;

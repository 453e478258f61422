create or replace function core.risk_catchment(p_city core.cities) returns geometry
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- A crime is first moved to the middle of its square, and then spread as far again.
select core.expand_metres(core.risk_area(p_city), 2 * max(l.shift_m)) from core.precision_levels as l
$$;

comment on function core.risk_catchment(core.cities) is
'Returns the rectangle (EPSG:4326) with the stored positions of all crimes whose shown place can reach core.risk_area.';

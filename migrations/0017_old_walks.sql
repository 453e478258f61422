-- migration: post
-- Walks count crimes in core.recent_crimes, and are described with other types.

-- PostgreSQL cannot drop the index of a partitioned table concurrently.
-- squawk-ignore require-concurrent-index-deletion
drop index if exists core.crime_data_band;

-- No process calls these: the functions that did were replaced in phase pre.
-- squawk-ignore ban-drop-function
drop function if exists core.city_routes, core.find_routes, core.leg_turns, core.legs_geometry, core.path_legs;
-- squawk-ignore ban-drop-type
drop type if exists core.route, core.leg;

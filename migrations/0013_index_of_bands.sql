-- migration: pre
-- Only declared here, which takes no time: this transaction holds locks that calls wait for. The next migration builds it.

-- squawk-ignore require-concurrent-index-creation
create index if not exists crime_data_band on only core.crime_data (floor(st_y(geom) * 1000), st_x(geom), st_y(geom))
include (occurred_at, cell, category, source, geom);

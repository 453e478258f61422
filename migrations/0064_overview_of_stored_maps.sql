-- migration: data slow
-- also applied as sha256:f585ea756b3cbc06d4bc26dc4b3754031495b5b56a486b023744f6237e3749fc
-- Fill core.overview_lines for the stored maps. Imports wait until this commits.

select pg_advisory_xact_lock(hashtext('saferoute import'));

delete from core.overview_lines;
select core.add_overview_lines(array_agg(e.edge_id))
from core.road_edges as e
where e.highway = any(core.tile_highways(11))
group by e.city_id;
analyze core.overview_lines;

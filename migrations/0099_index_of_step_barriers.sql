-- migration: data no-transaction

drop index concurrently if exists core.road_edges_step_barriers;
create index concurrently if not exists road_edges_step_barriers on core.road_edges (city_id) include (edge_id)
where step_barrier is not null;

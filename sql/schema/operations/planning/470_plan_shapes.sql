-- The ways to deploy the platform, called shapes. The formulas in core.plan_quantities describe the shape `cluster`,
-- and each other shape overrides some of them.
create table if not exists core.plan_shapes (
    shape text primary key check (shape ~ '^[a-z][a-z0-9-]*$'),
    default_from_users float8 unique check (default_from_users >= 0),
    ignored_limits text[] not null,
    meaning text not null
);
comment on table core.plan_shapes is 'The ways to deploy the platform for which forecasts can be made.';
comment on column core.plan_shapes.default_from_users is 'The number of users from which forecasts use this shape by default; null if it is never the default.';
comment on column core.plan_shapes.ignored_limits is 'The rows of core.plan_limits that do not apply to this shape.';
insert into core.plan_shapes (shape, default_from_users, ignored_limits, meaning) values
('one-server', 0, '{replay_work,primary_cores,wal_mb_second,replicas,connections}', 'Everything runs on one machine. No walk is watched while it is down.'),
('managed', null, '{one_server_cores,replicas,connections}', 'A provider runs PostgreSQL and Redis, and one machine runs the rest. No walk is watched while that machine is down.'),
('cluster', 50000, '{one_server_cores}', 'Several hosts run everything redundantly, so the platform survives the loss of a machine.')
on conflict (shape) do nothing;

create table if not exists core.plan_shape_formulas (
    shape text not null references core.plan_shapes on update cascade on delete cascade,
    quantity text not null references core.plan_quantities on update cascade on delete cascade,
    formula text not null
    check (
        formula ~ '^[a-z0-9_ .+*/(),-]+$' and formula !~ '\m(?!(greatest|least|ceil)\()[a-z_][a-z0-9_]* *\('
    ),
    primary key (shape, quantity)
);
create index if not exists plan_shape_formulas_quantity on core.plan_shape_formulas (quantity);
comment on table core.plan_shape_formulas is 'Formulas that override those of core.plan_quantities for one way of deploying the platform (core.plan_shapes).';
insert into core.plan_shape_formulas (shape, quantity, formula) values
('one-server', 'replicas', '0'),
('one-server', 'replay_work', '0'),
('one-server', 'replay_cores', '0'),
('one-server', 'app_cores', 'greatest(2, ceil(one_server_cores / utilisation))'),
('one-server', 'database_server_cores', '0'),
('one-server', 'database_cores', '0'),
('one-server', 'disks_cost', '(storage_gb * disk_gb_month + (archive_gb + backup_gb) * archive_gb_month) * (1 + other_regions)'),
('one-server', 'host_api', 'greatest(api_processes, nginx_workers)'),
('one-server', 'host_disk_gb', 'ceil(1.25 * (storage_gb + archive_gb + backup_gb))'),
('managed', 'host_api', 'api_processes'),
('managed', 'host_disk_gb', 'ceil(1.25 * (20 + archive_gb))'),
('managed', 'replicas', '0'),
('managed', 'app_cores', 'greatest(2, ceil((gateway_cores + api_cores + live_cores + routing_cores + worker_cores) / utilisation))'),
('managed', 'database_server_cores', 'greatest(2, ceil((primary_cores + read_cores) / utilisation))'),
('managed', 'database_cores', 'database_server_cores * (1 + managed_standbys)'),
('managed', 'machines_cost', '(app_cores * core_month + database_cores * managed_core_month + ceil(redis_memory_gb) * managed_redis_gb_month) * (1 + other_regions)'),
('managed', 'disks_cost', '(storage_gb * (1 + managed_standbys) * managed_disk_gb_month + (archive_gb + backup_gb) * archive_gb_month) * (1 + other_regions)')
on conflict (shape, quantity) do update set formula = excluded.formula;

-- Both of these shapes run all processes on one machine.
insert into core.plan_shape_formulas (shape, quantity, formula)
select
    s.shape,
    f.quantity,
    f.formula
from (values ('one-server'), ('managed')) as s (shape)
cross join (
    values
    ('host_live', 'greatest(1, ceil(greatest(live_cores / utilisation, connections / live_connections)))'),
    ('host_alarm_workers', 'alarm_workers'),
    ('host_cores', 'app_cores'),
    ('further_api', '0'),
    ('further_live', '0'),
    ('further_alarm_workers', '0'),
    ('further_hosts', '0'),
    ('default_sockets_share', 'connections / (4 * live_connections)')
) as f (quantity, formula)
on conflict (shape, quantity) do update set formula = excluded.formula;

create table if not exists core.lamp_schedules (
    city_id integer not null references core.cities on delete cascade,
    month smallint not null check (month between 1 and 12),
    lamp_hours text not null,
    unlit int4multirange not null,
    primary key (city_id, month, lamp_hours)
);
comment on table core.lamp_schedules is 'The times between dusk and dawn at which lamps with hours are off. All ways with the same hours share one row for each calendar month.';
comment on column core.lamp_schedules.lamp_hours is 'As in core.road_edges.';
comment on column core.lamp_schedules.unlit is 'The minutes without light, counted as in core.road_closures.';
grant select on core.lamp_schedules to saferoute_api, saferoute_tasks;

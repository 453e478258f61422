create table if not exists core.source_violence (
    source text not null,
    city_id integer not null,
    rejected_by_month jsonb not null,
    is_usable boolean not null default true,
    primary key (source, city_id),
    foreign key (source, city_id) references core.crime_coverage (source, city_id) on update cascade on delete cascade
);
comment on table core.source_violence is 'Whether each source''s data includes violent crimes. Some publishers withhold the locations of violent crimes, and route responses then warn that the risk does not include violence. A source that has no row yet gets one at its next import.';
comment on column core.source_violence.rejected_by_month is 'Maps each month (such as 2025-03) to the number of violent crimes that were rejected.';
comment on column core.source_violence.is_usable is 'Whether enough violent crimes are stored (core.is_enough_violence).';
grant select on core.source_violence to saferoute_api, saferoute_tasks;

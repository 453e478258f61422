create table if not exists core.source_categories (
    source text not null,
    category text not null references core.crime_categories on update cascade on delete cascade,
    primary key (source, category)
);
comment on table core.source_categories is 'The categories of which each source has published a crime. For any other category, a count of zero would say nothing.';
grant select on core.source_categories to saferoute_api, saferoute_tasks;

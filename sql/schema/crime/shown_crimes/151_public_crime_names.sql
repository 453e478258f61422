create table if not exists core.public_crime_names (
    published_category text primary key
);
comment on table core.public_crime_names is 'The names of stored crimes whose place is no secret, as core.is_public_crime has judged them. Crimes with any other name are coarsened, so a missing row reveals nothing.';
comment on column core.public_crime_names.published_category is 'The name as in core.crime_data.';
grant select on core.public_crime_names to saferoute_api, saferoute_tasks;

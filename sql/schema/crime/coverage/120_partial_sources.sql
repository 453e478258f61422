create table if not exists core.partial_sources (
    source text primary key,
    reason text not null
);
comment on table core.partial_sources is 'Sources that do not cover crime in the streets, such as a railway police force. Such a source does not make the risk of an area known, so its crimes count only in places that another source covers. DBAs may edit this table, and changes take effect at the next risk refresh.';
comment on column core.partial_sources.source is 'The source as in core.crime_coverage, or only the part after the publisher. For example, british-transport matches data.police.uk/british-transport.';
comment on column core.partial_sources.reason is 'A description of what the source covers instead of the streets.';
grant select on core.partial_sources to saferoute_api, saferoute_tasks;

insert into core.partial_sources (source, reason) values
('british-transport', 'railways alone')
on conflict (source) do nothing;

create table if not exists core.walking_defaults (
    country text not null check (country ~ '^[A-Z]{2}$'),
    highway text not null check (highway in ('cycleway', 'bridleway')),
    source text not null,
    primary key (country, highway)
);
comment on table core.walking_defaults is 'The countries in which people may walk on cycle paths or bridleways unless the map forbids it. Imports of maps read this table.';
comment on column core.walking_defaults.country is 'ISO 3166-1 alpha-2 code.';
comment on column core.walking_defaults.highway is 'The OSM highway tag.';
comment on column core.walking_defaults.source is 'Where the default is documented.';

-- The source lists the cycle paths of England, Scotland and Wales. Northern Ireland shares their country code.
insert into core.walking_defaults (country, highway, source)
select
    unnest(d.countries) as country,
    d.highway,
    'Valhalla 0851378c, valhalla/mjolnir/adminconstants.h, which follows the OSM wiki''s "OSM tags for routing/Access restrictions"' as source
from (
    values
    ('cycleway', '{BE,BY,CH,DK,FI,GB,GR,HU,IS,NL,NO,OM,PH,PL,SE,TH,TR,US}'::text[]),
    ('bridleway', '{BE,BR,GB,GR,IE,OM,PH,PL,RO,SE,TH,TR,US}')
) as d (highway, countries)
on conflict (country, highway) do update set source = excluded.source;

create or replace view core.street_coverage as
select
    c.source,
    c.city_id,
    c.area,
    c.covered_period
from core.crime_coverage as c
where
    not isempty(c.covered_period)
    and not exists (
        select from core.partial_sources as p
        where core.names_source(p.source, c.source)
    );
comment on view core.street_coverage is 'The areas and periods for which sources report street crime.';
grant select on core.street_coverage to saferoute_api, saferoute_live, saferoute_tasks;

create or replace view core.risk_coverage as
select
    c.source,
    c.city_id,
    c.area,
    c.covered_period
from core.street_coverage as c
where not core.is_source_hidden(c.source, p_is_for_risk => true);
comment on view core.risk_coverage is 'The rows of core.street_coverage whose sources add to the risk. The streets of a hidden source would otherwise look safe.';
grant select on core.risk_coverage to saferoute_api, saferoute_tasks;

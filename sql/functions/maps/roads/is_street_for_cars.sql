create or replace function core.is_street_for_cars(p_highway text) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_highway ~ '^(residential|living_street|unclassified|road|tertiary|secondary|primary|trunk)'
$$;

comment on function core.is_street_for_cars(text) is
'Returns whether an OSM highway tag names a street for cars, other than a service road. A walker who can reach one is '
'not shut in. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_street_for_cars(text) to saferoute_api;

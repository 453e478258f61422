create or replace function tasks.plan_walks(p_route text, p_at text) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select routing.plan_walks(core.route_trip(p_route, p_at))::text
$$;

comment on function tasks.plan_walks(text, text) is
'Builds the route engine''s request for the walks from the start to the end of p_route, one of the routes that a report rates. Returns null or raises an error if the engine cannot be used, in which case PostgreSQL must run the search.';
alter function tasks.plan_walks(text, text) owner to saferoute_tasks;
grant execute on function tasks.plan_walks(text, text) to worker;

create or replace function tasks.outside_routes(p_ours json, p_walks json, p_source text, p_attribution text) returns json
language sql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.outside_routes(p_ours, p_walks, p_source, p_attribution)
$$;

comment on function tasks.outside_routes(json, json, text, text) is
'Rates the walks of an external routing engine alongside ours. Returns features, and a notice if none of its walks can be used.';
alter function tasks.outside_routes(json, json, text, text) owner to saferoute_tasks;
grant execute on function tasks.outside_routes(json, json, text, text) to authenticator;

create or replace function core.settlement_radius(p_kind text) returns integer
language sql immutable parallel safe security invoker
as $$
select case p_kind when 'town' then 2000 when 'suburb' then 1200 when 'village' then 800 else 600 end
$$;

comment on function core.settlement_radius(text) is
'Returns the typical radius in metres of a settlement with this OSM place tag. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.settlement_radius(text) to saferoute_api, saferoute_tasks;

create or replace function core.figures_version(p_figures jsonb) returns text
language sql immutable strict parallel safe security invoker
as $$
select md5(p_figures::text)
$$;

comment on function core.figures_version(jsonb) is
'Returns a digest of a cell''s figures (core.cell_figures), which serves as their version. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.figures_version(jsonb) to saferoute_api, saferoute_tasks;

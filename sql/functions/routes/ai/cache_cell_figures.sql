create or replace function core.cache_cell_figures(
    p_city core.cities, p_cells text[], p_week_part integer, p_period tstzrange, p_as_of timestamptz
) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
insert into core.cell_figures_kept as k (city_id, cell, week_part, as_of, figures)
select p_city.city_id, c.c, p_week_part, p_as_of, coalesce(f.figures, '{}')
from unnest(p_cells) as c (c)
left join core.cell_figures(p_cells, p_week_part, p_city.time_zone, p_period) as f on f.cell = c.c
-- Lock rows in a fixed order, so that two transactions that cover the same cells cannot deadlock.
order by c.c
on conflict on constraint cell_figures_kept_pkey do update
set as_of = excluded.as_of, figures = excluded.figures
where k.as_of <> excluded.as_of
$$;

comment on function core.cache_cell_figures(core.cities, text[], integer, tstzrange, timestamptz) is
'Computes core.cell_figures for these cells and caches the result, with {} for a cell without crimes. p_as_of is the city''s core.city_risk.refreshed_at, which is stored to detect when the cached figures are outdated.';
grant execute on function core.cache_cell_figures(core.cities, text[], integer, tstzrange, timestamptz) to saferoute_api, saferoute_tasks;

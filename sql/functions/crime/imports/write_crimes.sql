create or replace function core.write_crimes() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set work_mem = '64MB'
as $$
declare
    v_few constant record := core.few_candidate_keys();
    v_month record;
begin
    -- Delete month by month, so that only the partitions of these crimes are opened.
    for v_month in
        select
            min(c.stood_at) as since, max(c.stood_at) as until, array_agg(distinct c.stood_in) as cells,
            array_agg(c.source) as sources, array_agg(c.source_id) as ids
        from core.crime_candidates as c
        where c.action in ('replaced', 'removed')
        group by date_trunc('month', c.stood_at, 'UTC')
    loop
        delete from core.crime_data as d
        using unnest(v_month.sources, v_month.ids) as c (source, source_id)
        where d.occurred_at between v_month.since and v_month.until and d.cell = any(v_month.cells)
            and d.source = c.source and d.source_id = c.source_id;
    end loop;

    delete from core.crime_key as k
    using core.crime_candidates as c
    where c.action = 'removed' and k.source = c.source and k.source_id = c.source_id
        and (v_few.ids is null or k.source = any(v_few.sources) and k.source_id = any(v_few.ids));

    -- With force_custom_plan, PostgreSQL would plan the foreign key check again for every inserted row.
    set local plan_cache_mode = 'auto';
    perform core.make_crime_periods();

    insert into core.crime_data (
        source, source_id, occurred_at, cell, time_precision, category, published_category, geom
    )
    select
        c.source, c.source_id, c.occurred_at, c.cell, c.time_precision, c.category, c.published_category, c.geom
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced')
    order by c.occurred_at;
    set local plan_cache_mode = 'force_custom_plan';

    insert into core.source_categories (source, category)
    select distinct c.source, c.category from core.crime_candidates as c where c.action in ('loaded', 'replaced', 'unchanged')
    on conflict do nothing;

    update core.crime_key as k
    set occurred_at = c.occurred_at, cell = c.cell, published_at = c.published_at
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced', 'unchanged') and k.source = c.source and k.source_id = c.source_id
        and (k.occurred_at, k.cell, k.published_at) <> (c.occurred_at, c.cell, c.published_at)
        and (v_few.ids is null or k.source = any(v_few.sources) and k.source_id = any(v_few.ids));

    -- Use NOT EXISTS, because ON CONFLICT would look up every key twice. This is safe because only one import runs at a
    -- time.
    insert into core.crime_key (source, source_id, occurred_at, cell, published_at)
    select c.source, c.source_id, c.occurred_at, c.cell, c.published_at
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced')
        and not exists (
            select from core.crime_key as k
            where k.source = c.source and k.source_id = c.source_id
                and (v_few.ids is null or k.source = any(v_few.sources) and k.source_id = any(v_few.ids))
        );
end
$$;

comment on function core.write_crimes() is
'Applies the actions in core.crime_candidates to core.crime_data and core.crime_key. Unchanged rows are not rewritten.';

create or replace function core.number_replayed_crimes() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
begin
    -- End the id of each replayed row with #fixed and its reject_id, so that no row of a later file can get the same
    -- id.
    update core.crime_candidates as c
    set source_id = regexp_replace(c.source_id, '#[^#]*$', '#fixed' || c.line_number)
    where c.action = 'loaded';

    -- Find the replayed rows that are already stored as crimes. If several rows are identical, pair each with a
    -- different stored crime, so that one crime does not make two rows look like duplicates.
    with stored as materialized (
        select d.*
        from (select array_agg(c.cell), array_agg(c.occurred_at) from core.crime_candidates as c where c.action = 'loaded') as m (cells, times)
        cross join lateral core.crimes_in_cells(m.cells, m.times) as d
    ),
    waiting as (
        select
            c.line_number, c.source, c.cell, c.occurred_at,
            regexp_replace(c.source_id, '#[^#]*$', '') as id,
            (c.time_precision, c.category, c.published_category, st_x(c.geom), st_y(c.geom))::text as content,
            row_number() over (
                partition by c.source, c.cell, c.occurred_at, regexp_replace(c.source_id, '#[^#]*$', ''),
                    c.time_precision, c.category, c.published_category, st_x(c.geom), st_y(c.geom)
                order by c.line_number
            ) as nth
        from core.crime_candidates as c
        where c.action = 'loaded'
    ),
    standing as (
        select
            d.source, d.source_id, d.cell, d.occurred_at,
            regexp_replace(d.source_id, '#[^#]*$', '') as id,
            (d.time_precision, d.category, d.published_category, st_x(d.geom), st_y(d.geom))::text as content,
            row_number() over (
                partition by d.source, d.cell, d.occurred_at, regexp_replace(d.source_id, '#[^#]*$', ''),
                    d.time_precision, d.category, d.published_category, st_x(d.geom), st_y(d.geom)
                order by d.source_id
            ) as nth
        from stored as d
        where (d.source, d.cell, d.occurred_at) in (select w.source, w.cell, w.occurred_at from waiting as w)
            -- Skip a crime that was already loaded from another reject.
            and not exists (select from core.crime_rejects as r where r.replayed_source = d.source and r.replayed_as = d.source_id)
    )
    update core.crime_candidates as c set action = 'unchanged', source_id = s.source_id
    from waiting as w
    inner join standing as s using (source, cell, occurred_at, id, content, nth)
    where c.line_number = w.line_number;
end
$$;

comment on function core.number_replayed_crimes() is
'Assigns crime ids to the previously rejected rows in core.crime_candidates that can now be loaded. A row that equals a stored crime takes that crime''s id and is marked unchanged. The ids of the other rows get the suffix #fixed and the number of the rejected row.';

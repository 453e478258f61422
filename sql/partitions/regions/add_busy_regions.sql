create or replace function core.add_busy_regions(p_cells text[], p_rows bigint[]) returns bigint
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
with homeless as (
    select p.prefix, sum(u.row_count) as row_count
    from unnest(p_cells, p_rows) as u (cell, row_count)
    cross join lateral core.new_region_for(u.cell) as p (prefix)
    where p.prefix is not null
    group by p.prefix
),
added as (
    insert into core.regions (prefix, label)
    select
        h.prefix,
        coalesce(
            (select c.name from core.cities as c order by c.walkable_bounds <-> core.geohash_box(h.prefix), c.city_id limit 1),
            'no city'
        )
    from (select o.prefix, sum(o.row_count) over (order by o.row_count, o.prefix) as rows_so_far from homeless as o) as h
    -- Leave out the prefixes with the fewest rows, as long as together they have fewer than 1,000 rows. Their rows stay
    -- in the default partitions, which is too few for ops.partition_health to warn about: its threshold is 1,000 rows.
    where h.rows_so_far >= 1000
    on conflict (prefix) do nothing
    returning prefix
)
select count(*) from added
$$;

comment on function core.add_busy_regions(text[], bigint[]) is
'Takes geohash cells with their row counts, and adds regions to core.regions until fewer than 1,000 of those rows lie outside all regions. Each new region is labelled with the nearest city. Returns the number of regions added.';

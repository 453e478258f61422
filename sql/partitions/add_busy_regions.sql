create or replace function core.add_busy_regions(p_cells text[], p_rows bigint[]) returns bigint
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
with homeless as (
    -- For each cell, choose the shortest geohash prefix (three to five characters) that overlaps no existing region.
    -- Short prefixes are large areas, so even crime data for a whole county needs only a few leaf partitions.
    select p.prefix, sum(u.row_count) as row_count
    from unnest(p_cells, p_rows) as u (cell, row_count)
    cross join lateral (
        select left(u.cell, n) as prefix
        from generate_series(3, 5) as n
        where not exists (
            select from core.regions as r where starts_with(r.prefix, left(u.cell, n)) or starts_with(u.cell, r.prefix)
        )
        order by n
        limit 1
    ) as p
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

create or replace function core.suggest_regions(p_rows bigint default null)
returns table (
    action text, prefix text, label text, parent regclass, busiest timestamptz, row_estimate bigint, share numeric,
    command text
)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
with limits as (
    -- The gap between the two keeps a merge from leading to a split.
    select f.full_rows, f.full_rows / 10 as few_rows from coalesce(p_rows, 1000000) as f (full_rows)
),

leaves as (
    select
        v.prefix, v.label, v.parent, v.lower_bound, v.leaf, v.row_estimate,
        sum(v.row_estimate) over (partition by v.period) as period_rows
    from ops.region_leaves as v
    where v.leaf is not null and v.label is not null
),

grown as (
    select distinct on (l.prefix) l.* from leaves as l
    where l.row_estimate > (select t.full_rows from limits as t) and length(l.prefix) < 5
    order by l.prefix asc, l.row_estimate desc
),

-- The areas in which regions with leaves are neighbours: those of two or more of their 32 children.
areas as (
    select left(r.prefix, g.characters) as prefix
    from (select distinct l.prefix from leaves as l) as r
    cross join lateral generate_series(1, length(r.prefix) - 1) as g (characters)
    group by left(r.prefix, g.characters)
    having count(distinct left(r.prefix, g.characters + 1)) > 1
),

busiest_periods as (
    select distinct on (a.prefix)
        a.prefix, l.parent, l.lower_bound, sum(l.row_estimate)::bigint as row_estimate, l.period_rows
    from leaves as l
    cross join lateral generate_series(1, length(l.prefix) - 1) as g (characters)
    inner join areas as a on a.prefix = left(l.prefix, g.characters)
    group by a.prefix, l.parent, l.lower_bound, l.period_rows
    order by a.prefix asc, sum(l.row_estimate) desc, l.lower_bound desc
),

small as (
    select b.* from busiest_periods as b where b.row_estimate < (select t.few_rows from limits as t)
),

suggested as (
    select
        'split' as action, g.prefix, g.label, g.parent, g.lower_bound, g.row_estimate, g.period_rows,
        coalesce(core.densest_prefix(g.leaf, g.row_estimate), g.prefix) as argument
    from grown as g
    union all
    select
        'merge' as action, s.prefix, ops.region_name(s.prefix) as label, s.parent, s.lower_bound, s.row_estimate,
        s.period_rows, s.prefix as argument
    from small as s
    where not exists (select from small as o where starts_with(s.prefix, o.prefix) and o.prefix <> s.prefix)
)

select
    s.action, s.prefix, s.label, s.parent, s.lower_bound, s.row_estimate,
    round(s.row_estimate / nullif(s.period_rows, 0), 2) as share,
    format('saferoute partitions %s %s', s.action, s.argument) as command
from suggested as s
order by s.row_estimate desc, s.prefix asc
$$;

comment on function core.suggest_regions(bigint) is
'Suggests a split of each region that has over p_rows rows in a period, by default a million, and a merge of '
'neighbours that together never have a tenth of that. Each suggestion names the busiest period, the estimated rows '
'there, their share of that period''s rows, and the command to run.';

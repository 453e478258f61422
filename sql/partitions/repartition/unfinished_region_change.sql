create or replace function ops.unfinished_region_change() returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
-- A split or merge changes core.regions first. So the leaves that it has yet to replace contain regions, or lie in one.
select
    case
        when starts_with(l.prefix, r.prefix) then 'saferoute partitions merge ' || r.prefix
        else 'saferoute partitions split ' || left(r.prefix, -1)
    end as command
from (select distinct v.prefix from ops.region_leaves as v where v.label is null) as l
inner join core.regions as r on starts_with(l.prefix, r.prefix) or starts_with(r.prefix, l.prefix)
order by length(r.prefix) desc, r.prefix asc
limit 1
$$;

comment on function ops.unfinished_region_change() is
'Returns the command that finishes a split or merge which is running or was interrupted, or null if there is none.';
grant execute on function ops.unfinished_region_change() to operator;

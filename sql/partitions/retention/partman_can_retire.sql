create or replace function core.partman_can_retire(p_period regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select exists(
    select from ops.part_config() as c
    inner join pg_catalog.pg_inherits as i on i.inhparent = c.parent and i.inhrelid = p_period
    cross join lateral (select p.* from core.periods(c.parent) as p order by p.lower_bound limit 1) as oldest
    where oldest.period = p_period and oldest.upper_bound < ops.believed_now() - c.retention
        and not exists (select from pg_catalog.pg_inherits as o where o.inhparent = c.parent and o.inhdetachpending)
)
$$;

comment on function core.partman_can_retire(regclass) is
'Returns whether pg_partman can retire this period and no other. The period must be past part_config.retention, and '
'the oldest of its set, because pg_partman cannot skip one, such as a restored period that must be kept.';

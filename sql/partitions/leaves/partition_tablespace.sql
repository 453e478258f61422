create or replace function core.partition_tablespace(p_parent regclass, p_above regclass) returns name
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select t.spcname
from unnest(array[p_above, p_parent, core.partition_template(p_parent)]) with ordinality as u (relation, place)
inner join pg_catalog.pg_class as c on c.oid = u.relation
inner join pg_catalog.pg_tablespace as t on t.oid = c.reltablespace
-- Positions need a partition on any disk. core.partition_findings names the missing grant.
where has_tablespace_privilege('saferoute_owner', t.oid, 'create')
order by u.place
limit 1
$$;

comment on function core.partition_tablespace(regclass, regclass) is
'Returns the tablespace for a new partition of p_above: that table''s own, or else that of the partition set '
'p_parent, or else that of its template. Returns null for the default.';

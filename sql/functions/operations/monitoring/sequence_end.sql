create or replace function core.sequence_end(p_sequence oid) returns bigint
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with narrowest as (
    select min(case a.atttypid when 'int2'::regtype then 32767 when 'int4'::regtype then 2147483647 end) as most
    from pg_catalog.pg_depend as d
    inner join pg_catalog.pg_attrdef as f on d.classid = 'pg_attrdef'::regclass and d.objid = f.oid
    inner join pg_catalog.pg_attribute as a on f.adrelid = a.attrelid and f.adnum = a.attnum
    where d.refclassid = 'pg_class'::regclass and d.refobjid = p_sequence
)

select case when s.seqincrement > 0 then least(s.seqmax, n.most) else greatest(s.seqmin, -n.most - 1) end
from pg_catalog.pg_sequence as s
cross join narrowest as n
where s.seqrelid = p_sequence
$$;

comment on function core.sequence_end(oid) is
'Returns the last usable value of a sequence: its own limit, or that of a narrower column whose default it is.';

create or replace function core.missing_walker_indexes(p_period regclass)
returns table (definition text, invalid regclass[])
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    format(
        'on %s (user_id) %s', core.qualified_name(l.leaf), 'tablespace ' || quote_ident(min(t.spcname))
    ) as definition,
    coalesce(array_agg(i.indexrelid::regclass) filter (where u.is_on_walker), '{}') as invalid
from core.leaves(p_period) as l
inner join pg_catalog.pg_index as i on l.leaf = i.indrelid
inner join pg_catalog.pg_class as c on i.indexrelid = c.oid
left join pg_catalog.pg_tablespace as t on c.reltablespace = t.oid and i.indisprimary
cross join lateral (select pg_get_indexdef(i.indexrelid) like '% USING btree (user_id)') as u (is_on_walker)
group by l.leaf
having not bool_or(u.is_on_walker and i.indisvalid)
$$;

comment on function core.missing_walker_indexes(regclass) is
'Returns a row for each leaf of a day of positions that lacks an index on user_id: the words that follow CREATE '
'INDEX, and what interrupted builds have left. Erasures and exports search this index. A day gets it only once it is '
'over, so that live uploads do not pay for it. It goes into the tablespace of the leaf''s primary key.';

create or replace function core.repartition_parts(
    p_repartition_id bigint,
    out period regclass, out staging text, out log text, out source text, out columns text, out key text,
    out key_matches text
)
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_repartition core.repartitions;
begin
    select * into strict v_repartition from core.repartitions as r where r.repartition_id = p_repartition_id;
    period := v_repartition.period;
    staging := format('core.repartition_%s', p_repartition_id);
    log := format('core.repartition_%s_log', p_repartition_id);

    columns := core.writable_columns(v_repartition.parent);

    select
        string_agg(quote_ident(a.attname), ', ' order by k.n),
        string_agg(format('t.%1$I = l.%1$I', a.attname), ' and ' order by k.n)
    into strict key, key_matches
    from pg_catalog.pg_index as i
    cross join lateral unnest(i.indkey::smallint []) with ordinality as k (attnum, n)
    inner join pg_catalog.pg_attribute as a on a.attrelid = i.indrelid and a.attnum = k.attnum
    where i.indrelid = v_repartition.parent and i.indisprimary;

    select '(' || string_agg(format('select %s from %s', columns, u.leaf), ' union all ') || ')' into source
    from unnest(v_repartition.old_leaves) as u (leaf);
end
$$;

comment on function core.repartition_parts(bigint) is
'Returns the SQL fragments from which a repartition''s statements are built. They are the time partition, the staging table that holds the new leaf partitions until the swap, the log table, the old leaf partitions as a subquery, the column list, the primary key, and a join condition that compares the keys of the aliases t and l.';

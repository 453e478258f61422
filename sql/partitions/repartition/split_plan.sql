create or replace function core.split_plan(p_prefix text)
returns table (parent regclass, period regclass, lower_bound timestamptz, old_leaves regclass[], prefixes text[])
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_children text [];
    v_in_use text [];
    v_expected text [];
    v_leaf regclass;
    v_default regclass;
begin
    for parent in select s.parent from core.partition_sets as s order by s.parent::text loop
        v_in_use := core.prefixes_in_use(parent);
        for period, lower_bound, v_leaf, v_default, v_children, v_expected in
            select
                p.period, p.lower_bound, l.leaf, d.leaf as default_leaf, c.children,
                case when d.leaf is null then c.children when p.upper_bound > now() then v_in_use end
            from core.periods(parent) as p
            inner join lateral core.leaves(p.period) as l on starts_with(p_prefix, l.lower_cell)
            cross join lateral core.split_prefixes(l.lower_cell, p_prefix) as c (children)
            left join lateral core.leaves(p.period) as d on d.lower_cell is null
            order by p.lower_bound
        loop
            execute format(
                'select array(
                    select c.prefix from unnest($1) as c (prefix)
                    where c.prefix = any($2)
                        or exists (select from %s as t where t.cell >= c.prefix and t.cell < c.prefix || ''~''))',
                v_leaf
            ) into prefixes using v_children, v_expected;
            -- A row may arrive during the split for a child without a leaf. Replacing the default leaf too gives it a
            -- place among the new leaves.
            old_leaves := case when prefixes = v_children then array[v_leaf] else array[v_leaf, v_default] end;
            return next;
        end loop;
    end loop;
end
$$;

comment on function core.split_plan(text) is
'Returns the periods in which one leaf holds this geohash prefix, each with the leaves to replace and the prefixes '
'that get a leaf. These are the parts with rows in that period, and, unless it is over, those with recent rows. '
'Call core.split_region first.';

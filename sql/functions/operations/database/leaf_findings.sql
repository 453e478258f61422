create or replace function ops.leaf_findings() returns table (level text, says text)
language plpgsql stable security definer
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    c_connections constant integer := current_setting('max_connections');
    c_locks_each constant integer := current_setting('max_locks_per_transaction');
    c_shown_commands constant integer := 3;
    v_count record;
begin
    select
        sum(c.leaves) as leaves, sum(c.relations) as relations,
        sum(c.leaves) filter (where c.parent = 'core.journey_points'::regclass) as of_positions,
        sum(c.leaves) filter (where c.parent = 'core.crime_data'::regclass) as of_crimes
    into v_count from ops.count_leaves() as c;

    return query
    select
        case when v_count.leaves > l.most then 'warning' else 'ok' end as level,
        format(
            'positions have %s leaves, and crimes %s%s', v_count.of_positions, v_count.of_crimes,
            case when v_count.leaves > l.most then format('. Over %s slow down planning and backups', l.most) end
        ) as says
    from (select min(p.most) as most from core.plan_limits as p where p.quantity = 'partitions') as l;

    -- All sessions share one lock table. A migration or a DBA's query may lock every leaf, and must leave half of that
    -- table to the calls.
    if 2 * v_count.relations > c_locks_each * c_connections then
        level := 'warning';
        says := format(
            'max_locks_per_transaction = %s is too small for the %s tables and indexes of the leaves. A query or a '
            'migration that opens them all can make calls fail with "out of shared memory". Merge regions, or set it '
            'to %s, on the standbys first, and restart PostgreSQL',
            c_locks_each, v_count.relations, 64 * ceil(2 * v_count.relations / c_connections / 64)
        );
        return next;
    end if;

    return query
    select
        -- Small regions do no harm by themselves, and every split makes some.
        case s.action when 'split' then 'warning' else 'ok' end as level,
        format(
            '%s `%s`%s',
            case s.action
                when 'split' then 'a region has grown large. Run'
                else 'small neighbouring regions have leaves of their own. To save leaves, run'
            end,
            array_to_string((array_agg(s.command order by s.prefix))[:c_shown_commands], '`, `'),
            case when count(*) > c_shown_commands then ', and see `saferoute partitions regions suggest`' end
        ) as says
    from core.suggest_regions() as s
    group by s.action
    order by s.action desc;
end
$$;

comment on function ops.leaf_findings() is
'Returns what `saferoute check` says about the number and size of the leaves. The level is ok or warning.';
grant execute on function ops.leaf_findings() to operator;

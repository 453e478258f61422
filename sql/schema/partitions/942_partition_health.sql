create or replace view ops.partition_health as
with sets as (
    select
        s.parent,
        ('1 ' || s.unit)::interval as step,
        case s.unit when 'day' then 'YYYY-MM-DD' else 'YYYY-MM' end as written,
        s.keep_behind,
        c.retention,
        greatest(coalesce(c.premake, case s.unit when 'day' then 7 else 2 end), 2) as premake,
        date_trunc(s.unit, now() at time zone 'UTC') as this_period,
        -- Ask this first, because a command may end while the rest of the view reads an older snapshot.
        (select ops.is_under_way('upkeep')) as is_under_way
    from core.partition_sets as s
    left join ops.part_config() as c on s.parent = c.parent
),

periods as materialized (
    select
        p.parent,
        p.period,
        p.state,
        p.lower_bound,
        p.upper_bound,
        p.is_due,
        p.due_at,
        p.lower_bound at time zone 'UTC' as starts,
        p.state = 'attached' and c.relkind = 'r' as is_plain,
        c.relowner <> o.relowner as is_foreign,
        c.relnamespace::regnamespace || '.' || quote_ident(c.relname) as full_name,
        -- Between two runs of our maintenance, pg_partman's own adds a plain period at the far end, and detaches an
        -- expired one. Neither needs an operator.
        p.lower_bound at time zone 'UTC' >= s.this_period + s.premake * s.step as is_far_ahead
    from ops.partition_periods as p
    inner join sets as s on p.parent = s.parent
    inner join pg_catalog.pg_class as o on p.parent = o.oid
    left join pg_catalog.pg_class as c on p.period = c.oid
),

standing as (
    select
        p.parent,
        count(*) filter (where p.state = 'attached') as periods,
        min(p.lower_bound) filter (where p.state = 'attached') as lower_bound,
        max(p.upper_bound) filter (where p.state = 'attached') as upper_bound,
        array_agg(p.lower_bound order by p.starts) filter (where p.is_plain) as plain,
        array_agg(p.lower_bound order by p.starts) filter (where p.state = 'detaching') as detaching,
        array_agg(p.lower_bound order by p.starts) filter (where p.state = 'detached') as detached,
        array_agg(p.full_name order by p.starts) filter (where p.is_foreign and not p.is_far_ahead) as foreign_owned,
        bool_or(p.is_plain and not p.is_far_ahead) as needs_leaves,
        min(p.lower_bound) filter (where p.state = 'detached' and not p.is_due) as detached_early,
        count(*) filter (where p.is_due) as due,
        min(p.due_at) as next_retirement_at,
        (array_agg(p.lower_bound order by p.due_at, p.starts) filter (where p.due_at is not null))[1] as next_retirement
    from periods as p
    group by p.parent
),

-- The time partitions (periods) that should exist, which are those that core.premake creates. Earlier periods exist
-- only if they have rows, and later ones are not needed yet.
expected as (
    select
        s.parent,
        s.this_period,
        g.starts,
        p.state
    from sets as s
    cross join
        lateral generate_series(
            s.this_period - s.keep_behind * s.step, s.this_period + s.premake * s.step, s.step
        ) as g (starts)
    left join periods as p on s.parent = p.parent and g.starts = p.starts
    where coalesce((g.starts + s.step) at time zone 'UTC' > now() - s.retention, true)
),

missing as (
    select
        e.parent,
        min(e.starts) filter (where e.starts >= e.this_period) as first_ahead,
        array_agg(e.starts at time zone 'UTC' order by e.starts)
        filter (where e.starts >= e.this_period and e.starts at time zone 'UTC' < t.upper_bound) as ahead,
        array_agg(e.starts at time zone 'UTC' order by e.starts) filter (where e.starts < e.this_period) as behind
    from expected as e
    inner join standing as t on e.parent = t.parent
    -- Do not report an archived period as missing, because it was removed on purpose.
    where coalesce(e.state, 'none') in ('none', 'detaching', 'detached')
    group by e.parent
),

maintenance as (
    select
        s.parent,
        ended.began_at,
        ended.problem,
        ended.ended_at is null as was_killed,
        (
            select max(r.began_at) from core.maintenance_runs as r
            where r.parent = s.parent and r.ended_at is not null and r.problem is null
        ) as last_success_at
    from sets as s
    left join lateral (
        select * from core.maintenance_runs as r
        where
            r.parent = s.parent and (
                r.ended_at is not null
                or r.began_at <= now() - (select core.threshold_time('maintenance_running_red_s'))
                -- A standby cannot see whether the command still runs.
                or not (s.is_under_way or pg_is_in_recovery())
            )
        order by r.began_at desc
        limit 1
    ) as ended on true
),

quarantine as (
    select
        'core.journey_points'::regclass as parent,
        count(*) as rows_in_all,
        count(*) filter (where q.received_at > now() - interval '1 day') as rows_of_a_day,
        mode() within group (order by q.reason) filter (where q.received_at > now() - interval '1 day') as reason,
        count(*) filter (where q.reason = 'period' and q.recorded_at > now() - s.retention) as rows_without_period
    from core.point_quarantine as q
    inner join sets as s on s.parent = 'core.journey_points'::regclass
    union all
    select
        'core.crime_data'::regclass,
        count(*),
        count(*) filter (where l.loaded_at > now() - interval '1 day'),
        mode() within group (order by r.reason) filter (where l.loaded_at > now() - interval '1 day'),
        0
    from core.crime_rejects as r
    inner join core.crime_loads as l on r.load_id = l.load_id
    where r.settled_at is null
),

facts as materialized (
    select
        s.parent,
        s.premake,
        s.written,
        s.is_under_way,
        ceil(s.premake * core.threshold('periods_ahead_red_percent') / 100) as fewest_ahead,
        t.periods,
        t.lower_bound,
        t.upper_bound,
        (
            select count(*) from periods as p
            where
                p.parent = s.parent and p.state = 'attached' and p.starts > s.this_period
                and p.starts < coalesce(m.first_ahead, 'infinity')
        ) as premade,
        coalesce(m.ahead, '{}') as missing_ahead,
        coalesce(m.behind, '{}') as missing_behind,
        ops.rows_in_default_leaves(s.parent) as rows_in_default_leaves,
        (
            select count(*)
            from periods as p
            inner join pg_catalog.pg_inherits as i on p.period = i.inhparent
            inner join pg_catalog.pg_class as c on i.inhrelid = c.oid
            -- The default leaf has no prefix, and neither has a leaf that was dropped meanwhile.
            where
                p.parent = s.parent and p.state = 'attached'
                and substring(pg_catalog.pg_get_expr(c.relpartbound, c.oid), 'FROM \(''([^'']+)''\)')
                <> all(array(select r.prefix from core.regions as r) || array[''])
        ) as unlisted_leaves,
        coalesce(t.plain, '{}') as plain,
        coalesce(t.detaching, '{}') as detaching,
        coalesce(t.detached, '{}') as detached,
        coalesce(t.foreign_owned, '{}') as foreign_owned,
        t.needs_leaves,
        t.detached_early,
        t.due,
        q.rows_in_all as quarantined,
        q.rows_of_a_day as quarantined_in_a_day,
        q.reason as commonest_reason,
        q.rows_without_period,
        n.began_at as last_maintenance_at,
        n.problem as last_maintenance_problem,
        n.was_killed,
        now() - coalesce(n.last_success_at, installed.installed_at) as without_success,
        n.last_success_at,
        t.next_retirement,
        t.next_retirement_at
    from sets as s
    left join standing as t on s.parent = t.parent
    left join missing as m on s.parent = m.parent
    left join maintenance as n on s.parent = n.parent
    left join quarantine as q on s.parent = q.parent
    cross join (select min(x.began_at) as installed_at from core.migrations as x) as installed
),

problems as (
    select
        f.parent,
        p.severity,
        p.says,
        p.remedy
    from facts as f
    cross join (values ('Run `saferoute partitions maintain`.')) as m (maintain)
    cross join
        lateral (
            values
            (
                2, f.premade < f.fewest_ahead,
                format(
                    'Only %s of %s periods ahead are there; rows of later ones will be quarantined or refused.',
                    f.premade, f.premake
                ),
                m.maintain
            ),
            (
                2, f.missing_ahead <> '{}',
                format(
                    'Periods are missing between now and the last one (%s, the first is %s).',
                    cardinality(f.missing_ahead), to_char(f.missing_ahead[1] at time zone 'UTC', f.written)
                ),
                m.maintain || ' `saferoute repair TABLE` brings back dropped rows.'
            ),
            (
                2, f.missing_behind <> '{}',
                format(
                    'Periods for late rows are missing (%s, the first is %s).',
                    cardinality(f.missing_behind), to_char(f.missing_behind[1] at time zone 'UTC', f.written)
                ),
                m.maintain || ' Restore what was detached. `saferoute repair TABLE` brings back dropped rows.'
            ),
            (
                2, f.detaching <> '{}' and not f.is_under_way,
                format(
                    'The detach of %s is unfinished, and nothing else can be detached.',
                    to_char(f.detaching[1] at time zone 'UTC', f.written)
                ),
                m.maintain
            ),
            (
                2, f.last_maintenance_problem is not null or (f.was_killed and f.last_maintenance_at is not null),
                format(
                    'The last maintenance (%s) %s.',
                    to_char(f.last_maintenance_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI'),
                    coalesce('failed: ' || rtrim(f.last_maintenance_problem, '.'), 'did not come to its end')
                ),
                'Remove the cause. ' || m.maintain
            ),
            (
                2, f.without_success > core.threshold_time('maintenance_missing_red_s'),
                'There has been no successful maintenance '
                || coalesce('since ' || to_char(f.last_success_at at time zone 'UTC', 'YYYY-MM-DD HH24:MI'), 'yet')
                || '.',
                'Run `saferoute partitions maintain`, and schedule it daily.'
            ),
            (
                1, f.premade between f.fewest_ahead and f.premake - core.threshold('periods_ahead_yellow_missing'),
                format('%s of %s periods ahead are there: maintenance is late.', f.premade, f.premake),
                m.maintain
            ),
            (
                1, f.rows_in_default_leaves >= core.threshold('default_leaves_yellow_rows'),
                format(
                    'Many rows are in default leaves (%s or more), where every search of their period reads.',
                    to_char(f.rows_in_default_leaves, 'FM999,999,999')
                ),
                'Run `saferoute partitions regions fill`.'
            ),
            (
                1, f.unlisted_leaves > 0 and not f.is_under_way,
                format('Leaves are of no region (%s): a split or merge did not come to its end.', f.unlisted_leaves),
                case when f.unlisted_leaves > 0 and not f.is_under_way then format('Run `%s`.', coalesce(
                    ops.unfinished_region_change(),
                    'insert into core.regions (prefix, label) select distinct prefix, prefix '
                    || 'from ops.region_leaves where label is null'
                )) end
            ),
            (
                1, f.needs_leaves,
                format(
                    'pg_partman has made periods by itself, which have no leaves (%s, the first is %s).',
                    cardinality(f.plain), to_char(f.plain[1] at time zone 'UTC', f.written)
                ),
                m.maintain
            ),
            (
                1, f.foreign_owned <> '{}',
                f.foreign_owned[1] || ' is not owned by the owner of its set, who can neither archive nor detach it.',
                format('Run `alter table %s owner to saferoute_owner` as a superuser.', f.foreign_owned[1])
            ),
            (
                1, f.detached_early is not null and not f.is_under_way,
                format('Detached periods stand beside the set (%s).', cardinality(f.detached)),
                format(
                    'Run `saferoute partitions restore %s %s` to attach the first that has not expired.',
                    f.parent, to_char(f.detached_early at time zone 'UTC', f.written)
                )
            ),
            (
                1, f.next_retirement_at < now() - core.threshold_time('retention_late_yellow_s'),
                format(
                    'Periods are past their retention (%s, the first is %s).',
                    f.due, to_char(f.next_retirement at time zone 'UTC', f.written)
                ),
                m.maintain
            ),
            (
                1, f.rows_without_period > 0,
                format('Quarantined points wait for their period (%s).', f.rows_without_period),
                m.maintain
            ),
            (
                1, f.quarantined_in_a_day >= core.threshold('quarantine_yellow_rows'),
                format('Much was quarantined within a day (%s rows).', f.quarantined_in_a_day),
                'Run `saferoute quarantine list`. Correct and replay those rows, or run `saferoute quarantine discard '
                || case f.parent when 'core.crime_data'::regclass then '--crimes' else '--points' end
                || format(' --reason %s`.', f.commonest_reason)
            )
        ) as p (severity, applies, says, remedy)
    where p.applies
    union all
    select
        'core.crime_data'::regclass,
        2,
        format(
            'Crimes are gone without an archive (%s, of %s).',
            sum(l.crimes), string_agg(to_char(l.lower_bound at time zone 'UTC', 'YYYY-MM'), ', ')
        ),
        'Run `saferoute repair crime_data --yes`, or import their files again with '
        '`saferoute import crime FILE --city CITY`.' as remedy
    from ops.lost_crimes() as l
    having count(*) > 0
)

select
    f.parent,
    case p.severity when 2 then 'red' when 1 then 'yellow' else 'green' end as state,
    coalesce(p.sentences, '{}') as problems,
    f.periods,
    z.leaves,
    z.row_estimate,
    z.bytes,
    f.lower_bound,
    f.upper_bound,
    f.premade,
    f.missing_ahead,
    f.missing_behind,
    f.rows_in_default_leaves,
    f.unlisted_leaves,
    f.plain,
    f.detaching,
    f.detached,
    f.due,
    f.quarantined,
    f.quarantined_in_a_day,
    f.last_maintenance_at,
    f.last_maintenance_problem,
    f.next_retirement,
    f.next_retirement_at,
    coalesce(p.findings, '[]') as findings
from facts as f
-- Measuring every leaf is slow. The planner removes this join if a query needs no size, which it cannot do with a CTE.
left join (
    select
        y.parent,
        sum(y.leaves) filter (where y.state = 'attached')::bigint as leaves,
        sum(y.row_estimate) filter (where y.state = 'attached')::bigint as row_estimate,
        sum(y.bytes)::bigint as bytes
    from ops.partition_periods as y
    group by y.parent
) as z on f.parent = z.parent
left join (
    select
        x.parent,
        max(x.severity) as severity,
        array_agg(x.says || ' ' || x.remedy order by x.severity desc, x.says asc) as sentences,
        jsonb_agg(jsonb_build_object(
            'state', case x.severity when 2 then 'red' else 'yellow' end, 'says', x.says, 'remedy', x.remedy
        )) as findings
    from problems as x
    group by x.parent
) as p on f.parent = p.parent;

comment on view ops.partition_health is 'The health of each partitioned table, with advice on each problem.';
comment on column ops.partition_health.state is 'One of red (inserts fail or will fail within days, crimes have been lost, or maintenance is not running), yellow (needs attention) or green.';
comment on column ops.partition_health.problems is 'The problems, red before yellow, each with the `saferoute partitions` command that fixes it.';
comment on column ops.partition_health.periods is 'The number of attached time partitions (periods).';
comment on column ops.partition_health.bytes is 'The total size of the partitions, attached or not, including indexes.';
comment on column ops.partition_health.premade is 'The number of consecutive periods that already exist after the current one. By default, the state is red if this is less than half of part_config.premake.';
comment on column ops.partition_health.missing_ahead is 'Lower bounds of the missing periods between the current period and the last existing one.';
comment on column ops.partition_health.missing_behind is 'Lower bounds of the missing periods before the current one, as far back as partition_sets.keep_behind and retention reach. Archived periods do not count as missing.';
comment on column ops.partition_health.rows_in_default_leaves is 'The number of rows in default partitions, counting at most 1,000 per partition.';
comment on column ops.partition_health.unlisted_leaves is 'Leaf partitions whose geohash prefix is not in core.regions.';
comment on column ops.partition_health.plain is 'Periods that pg_partman created itself. They are not subpartitioned by region until maintenance converts them.';
comment on column ops.partition_health.detaching is 'Periods with an interrupted DETACH CONCURRENTLY.';
comment on column ops.partition_health.detached is 'Detached periods, whose rows are not visible through the parent table.';
comment on column ops.partition_health.due is 'The number of periods past part_config.retention that still exist.';
comment on column ops.partition_health.quarantined is 'The number of quarantined points, or of rejected crimes that have been neither replayed nor discarded.';
comment on column ops.partition_health.last_maintenance_at is 'The start time of the last maintenance run that ended or was killed.';
comment on column ops.partition_health.next_retirement is 'The period that is next to be retired (removed from the database). It may already be due.';
comment on column ops.partition_health.findings is 'The same problems, each with its state, says and remedy.';
grant select on ops.partition_health to operator;

create or replace function ops.read_counters()
returns table (kind text, counter text, used numeric, capacity numeric, usual numeric)
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
-- PostgreSQL refuses writes three million ids before the wraparound, whichever of its databases is the oldest.
-- Autovacuum begins to freeze only at the configured age, so allow it a quarter more to finish.
select
    'transaction ids' as kind,
    i.counter,
    max(i.used) as used,
    2147483647 - 3000000 as capacity,
    1.25 * current_setting(i.setting)::numeric as usual
from pg_catalog.pg_database as d
cross join
    lateral (
        values
        ('transaction ids', age(d.datfrozenxid), 'autovacuum_freeze_max_age'),
        ('multixact ids', mxid_age(d.datminmxid), 'autovacuum_multixact_freeze_max_age')
    ) as i (counter, used, setting)
group by i.counter, i.setting
union all
select
    'sequences' as kind,
    format('%s.%I', c.relnamespace::regnamespace, c.relname) as counter,
    case
        when has_sequence_privilege(s.seqrelid, 'select, usage')
            then div(coalesce(pg_sequence_last_value(s.seqrelid), s.seqstart) - s.seqstart::numeric, s.seqincrement)
    end as used,
    greatest(div(core.sequence_end(s.seqrelid) - s.seqstart::numeric, s.seqincrement), 1) as capacity,
    0 as usual
from pg_catalog.pg_sequence as s
inner join pg_catalog.pg_class as c on s.seqrelid = c.oid
where not s.seqcycle and (c.relpersistence = 'p' or c.relpersistence = 'u' and not pg_is_in_recovery())
$$;

comment on function ops.read_counters() is
'Returns how many values each counter that can run out has used, for ops.counters. Growth up to "usual" is normal.';
grant execute on function ops.read_counters() to operator, saferoute_tasks;

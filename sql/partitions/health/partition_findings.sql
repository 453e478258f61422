create or replace function core.partition_findings() returns table (level text, says text)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
select f.level, format(f.says, core.qualified_name(s.parent), s.unit)
from core.partition_sets as s
cross join lateral core.partman_config(s.parent) as c (config)
left join pg_catalog.pg_class as t on t.oid = core.partition_template(s.parent)
cross join lateral (values
    (
        'problem', c.config ->> 'retention_schema' is not null and not exists (
            select from pg_catalog.pg_namespace as n
            where n.nspname = c.config ->> 'retention_schema' and has_schema_privilege(n.oid, 'usage')
                and has_schema_privilege(n.oid, 'create')
        ),
        'periods of %1$s cannot move to their retention_schema. Grant usage and create on it to saferoute_owner'
    ),
    (
        'problem', (c.config ->> 'partition_interval')::interval <> ('1 ' || s.unit)::interval,
        'a period of %1$s is always one %2$s. Set its partition_interval in partman.part_config back to ''1 %2$s'''
    ),
    (
        'problem', c.config ->> 'retention_keep_table' = 'false' and (
            s.parent <> 'core.journey_points'::regclass
            or (select r.archive_days is distinct from 0 from core.retention_choice as r)
        ),
        'pg_partman is set to drop periods of %1$s without an archive. Run '
        '`update partman.part_config set retention_keep_table = true where parent_table = %1$L`'
    ),
    (
        'warning', s.parent = 'core.journey_points'::regclass and core.keeps_retired_tables(s.parent),
        'expired positions stay until you drop their tables, although people are told that they are deleted. See '
        'retention_schema and retention_keep_table of %1$s in partman.part_config'
    ),
    (
        'warning', coalesce(c.config ->> 'constraint_cols', c.config ->> 'publications') is not null,
        'constraint_cols and publications in partman.part_config are not applied to the leaves of %1$s. A publication '
        'of that table itself includes them all'
    ),
    (
        'warning', (c.config ->> 'premake')::integer < 2,
        '%1$s gets two periods in advance, although premake in partman.part_config asks for fewer'
    ),
    (
        'warning', c.config ->> 'template_table' is not null and t.oid is null,
        'the template_table of %1$s in partman.part_config does not exist'
    ),
    (
        'problem', t.relpersistence = 'u',
        'the template of %1$s is unlogged, so new leaves reach neither standbys nor backups. Set it and them logged'
    ),
    (
        'warning', exists (select from pg_catalog.pg_index as i where i.indrelid = t.oid and not i.indisunique),
        'pg_partman 5 takes only unique indexes from the template of %1$s. Create the others on that table itself'
    ),
    (
        'problem',
        exists (select from pg_catalog.pg_partitioned_table as p where p.partrelid = s.parent and p.partdefid <> 0),
        '%1$s has a default partition, whose rows never expire and prevent new periods. Detach it'
    )
) as f (level, applies, says)
where f.applies
union
select 'problem', m.says
from core.partition_sets as s cross join lateral core.retention_mistake(s.parent) as m (says)
where m.says is not null
union
select 'problem', core.retention_advice(r.kept_for::text, r.name || ' in core.retentions')
from core.retentions as r
where r.needs_choice and r.kept_for is not null and ops.retention_of(r.kept_for::text) is null
union
select 'warning',
    'our triggers on partman.part_config are missing, so pg_partman accepts settings that lose data. Run '
    '`saferoute partitions maintain`, which needs the TRIGGER privilege on that table for saferoute_owner'
where not core.is_part_config_guarded()
union
select w.level, w.says from core.partman_worker_findings() as w
union
select 'problem', format(
    'new partitions cannot use the tablespace %1$I. Run `grant create on tablespace %1$I to saferoute_owner`', t.spcname
)
from core.partition_sets as s
cross join lateral unnest(array[s.parent, core.partition_template(s.parent)]) as u (relation)
inner join pg_catalog.pg_class as c
    on c.oid = any(u.relation::oid || array(select i.indexrelid from pg_index as i where i.indrelid = u.relation))
inner join pg_catalog.pg_tablespace as t on t.oid = c.reltablespace
where not has_tablespace_privilege('saferoute_owner', t.oid, 'create')
$$;

comment on function core.partition_findings() is
'Returns the settings of the partition sets and of pg_partman that cannot be honoured, or that endanger data.';

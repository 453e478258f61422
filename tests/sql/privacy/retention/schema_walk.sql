-- Every table with a person's id, address or position has a retention, a place in the export and a place in the
-- erasure, or a stated reason why not.
select plan(8);

-- needs_retention is true for a table that holds personal data, but cannot be exported or erased by a user's id.
create temporary table reasons (relations regclass[], needs_retention boolean, reason text);
insert into reasons values
(
    '{core.addresses,core.areas,core.boundaries,core.cities,core.city_cells,core.city_outlines,core.map_features,core.named_streets,core.overview_lines,
    core.places,core.postcodes,core.ways_in,core.wheelchair_tags,core.barriers,core.road_edges,
    core.road_surroundings,core.road_vertices,core.search_entries,core.cell_densities,
    core.car_park_edges,core.local_features}',
    false, 'These positions are of the map.'
),
(
    '{core.crime_candidates,core.crime_changes,core.crime_coverage,core.crime_data,core.published_crimes,core.recent_crimes}',
    false, 'These positions are of crimes, and name nobody. A reported incident leaves them with its row in core.incident_reports.'
),
('{core.alert_chains,core.owed_messages}', false, 'They have only the id of an alert, which names nobody once the alert is anonymised.'),
('{core.delivery_providers}', false, 'It has only providers'' names and the id of a message, which names nobody once the message is anonymised.'),
('{core.deleted_accounts,core.erasures}', true, 'They drive and prove an erasure, so they must outlast it.'),
('{core.message_counts}', true, 'If an erasure reset the limits, deleting an account would allow more messages to a stranger.'),
('{core.api_keys}', true, 'An integrator is not a user. The operator has a contract with them.');

create temporary view personal as
select distinct c.oid::regclass as relation
from pg_class as c
inner join pg_attribute as a on c.oid = a.attrelid and a.attnum > 0 and not a.attisdropped
where
    c.relnamespace = any(tests.our_schemas()) and c.relnamespace::regnamespace::text not in ('partman', 'pgmq')
    and c.relkind in ('r', 'p', 'm') and not c.relispartition
    and (
        a.attname ~ '(^|_)(user|person|walker|caller|recipient|contact|journey|alert|session)_(id|digest)s?$'
        or a.attname ~ '(^|_)(address|addresses|phone|email|ip|lon|lat)(_digest)?$'
        or a.atttypid = any('{geometry,geography,inet}'::regtype[])
        or exists (
            select from pg_constraint as k inner join core.user_data as d on k.confrelid = d.relation
            where k.conrelid = c.oid and k.contype = 'f'
        )
    );
create temporary view faults as
select
    p.relation,
    'has no retention. Add one row for it to sql/schema/privacy/retention/991_rules.sql. If it has a column user_id, that also exports and erases it.'
        as advice
from personal as p
where
    not exists (
        select from core.retentions as r
        where p.relation = any(r.relations)
    )
    and not exists (
        select from reasons as x
        where p.relation = any(x.relations) and not x.needs_retention
    )
union all
select
    p.relation,
    'is not exported or erased. Name its user column user_id, or insert it into core.user_data, or give a reason in this test.' as advice
from personal as p
where
    not exists (
        select from core.user_data as d
        where d.relation = p.relation
    )
    and not exists (
        select from reasons as x
        where p.relation = any(x.relations)
    );

select is_empty($$select relation || ' ' || advice from faults$$, 'every table with personal data is registered');
select is_empty(
    $$select relation from core.user_data except select unnest(relations) from core.retentions$$, 'whatever is exported has a retention'
);
select is_empty($$select from reasons, core.user_data where relation = any(relations)$$, 'no table is both registered and excused');
select lives_ok($$select ops.expire(1, name), core.count_expired(name) from core.retentions where due_when is not null$$, 'every rule runs');
select is_empty(
    $$select name from core.retentions where kept_for is not null and relations <> '{}' and due_when is null$$,
    'every time limit on a table has a condition that enforces it'
);
insert into core.reports (report_id, user_id, kind, parameters, total) values (gen_random_uuid(), gen_random_uuid(), 'export', '{}', 1);
insert into core.incident_reports (report_id, user_id, kind, geom, occurred_at)
values (gen_random_uuid(), gen_random_uuid(), 'followed', st_point(1, 1, 4326), now());
select results_eq(
    $$select date_trunc('hour', age(expires_at, now())) from (
          select expires_at from core.reports union all select expires_at from core.incident_reports
      ) as r order by 1$$,
    $$select kept_for from core.retentions where name in ('reports', 'incidents') order by 1$$,
    'rows that carry their own expiry get the stated retention'
);

update partman.part_config set retention = null;
select is(ops.expire(1, 'walks'), 0, 'if positions are kept for ever, no walk expires');

create table core.by_id (watcher_user_id uuid);
create table core.by_key (walk uuid references core.journeys on delete cascade);
create table core.by_address (old_address text);
create table core.by_position (seen_at geometry);
select set_eq(
    $$select relation::text from faults group by 1 having count(*) = 2$$, '{core.by_id,core.by_key,core.by_address,core.by_position}'::text[],
    'the walk finds a table that was forgotten'
);

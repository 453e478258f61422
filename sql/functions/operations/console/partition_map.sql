create or replace function ops.partition_map(p_relation text) returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
set timezone = 'UTC'
as $$
declare
    v_set core.partition_sets;
    v_health record;
begin
    perform core.require_operator();
    select s.* into v_set
    from core.partition_sets as s inner join pg_catalog.pg_class as c on c.oid = s.parent
    where c.relname = p_relation;
    if not found then
        perform core.fail('SR018', format('relation must be journey_points or crime_data, not %L.', left(p_relation, 40)));
    end if;
    select * into strict v_health from ops.partition_health as h where h.parent = v_set.parent;
    return json_build_object(
        'relation', p_relation,
        'unit', v_set.unit,
        'state', v_health.state,
        'problems', v_health.problems,
        'manual', 'how-to/keep-partitions-healthy',
        'regions', (
            select coalesce(json_agg(json_build_object(
                'prefix', r.prefix, 'label', ops.region_name(r.prefix), 'bounds', core.bounds_array(core.geohash_box(r.prefix))
            ) order by r.prefix), '[]')
            from core.regions as r
        ),
        'periods', (
            with leaves as (
                select l.lower_bound, sum(l.row_estimate) as row_estimate, json_object_agg(l.prefix, l.row_estimate) as regions
                from ops.region_leaves as l
                where l.parent = v_set.parent and l.prefix is not null
                group by l.lower_bound
            )

            select coalesce(json_agg(json_build_object(
                'from', p.lower_bound::date,
                'until', p.upper_bound::date,
                'state', p.state,
                'rows', p.row_estimate,
                'bytes', p.bytes,
                'is_due', p.is_due,
                'regions', coalesce(l.regions, '{}'),
                'elsewhere', greatest(0, p.row_estimate - coalesce(l.row_estimate, 0))
            ) order by p.lower_bound), '[]')
            from (
                select k.lower_bound, k.upper_bound, k.state, k.row_estimate, k.bytes, k.is_due
                from ops.partition_periods as k
                where k.parent = v_set.parent
                union all
                select m.starts, m.starts + ('1 ' || v_set.unit)::interval, 'missing', 0, 0, false
                from unnest(v_health.missing_ahead || v_health.missing_behind) as m (starts)
                where not exists (
                    select from ops.partition_periods as k where k.parent = v_set.parent and k.lower_bound = m.starts
                )
            ) as p
            left join leaves as l on l.lower_bound = p.lower_bound
        )
    );
end
$$;

comment on function ops.partition_map(text) is
'Describe the partitions of journey_points or crime_data. The result lists the regions with their bounds, and each time partition with its estimated number of rows per region.';
grant execute on function ops.partition_map(text) to operator, saferoute_api;

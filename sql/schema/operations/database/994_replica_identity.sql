-- These tables have no primary key. Without a replica identity, PostgreSQL refuses to update or delete their rows once a
-- DBA has published them. The whole row goes into the WAL only if wal_level is logical.
do $$
declare
    v_table regclass;
begin
    for v_table in
        select c.oid from pg_catalog.pg_class as c
        where c.relreplident = 'd' and c.oid = any(array[
            'core.addresses', 'core.barriers', 'core.boundaries', 'core.map_features', 'core.other_street_names',
            'core.places', 'core.rate_limits', 'core.search_entries', 'core.ways_in', 'core.message_totals',
            'core.wheelchair_tags',
            -- An erasure deletes from every table that is shaped like the positions.
            to_regclass('partman.template_core_journey_points'), to_regclass('partman.template_core_crime_data')
        ]::regclass[])
    loop
        execute format('alter table %s replica identity full', v_table);
    end loop;
end
$$;

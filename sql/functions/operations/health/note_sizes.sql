create or replace function ops.note_sizes() returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.require_operator();
    -- A host that has been silent for a day was removed, or else its programs are a concern.
    delete from core.readings as r where r.read_at < now() - interval '1 day';
    insert into core.counter_readings (counter, read_at, used)
    select s.counter, date_trunc('day', now()), s.used
    from (
        select core.disk_counter(r.host, f.name), f.used
        from core.readings as r
        cross join lateral jsonb_to_recordset(r.findings) as f (name text, used numeric)
        where r.probe = 'disks' and f.used is not null
        union all
        select 'bytes of the database', pg_database_size(current_database())
        union all
        select 'bytes of positions', coalesce(sum(pg_total_relation_size(p.inhrelid)), 0)
        from pg_catalog.pg_inherits as p
        inner join pg_catalog.pg_class as c on p.inhrelid = c.oid
        where c.relkind = 'r' and pg_partition_root(c.oid) = 'core.journey_points'::regclass
    ) as s (counter, used)
    on conflict do nothing;
end
$$;

comment on function ops.note_sizes() is
'Keeps the day''s sizes of the disks, the database and its positions, for core.disk_forecast.';
grant execute on function ops.note_sizes() to saferoute_tasks;

create or replace function core.publish_incidents() returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_crime record;
begin
    for v_crime in
        delete from core.crime_key as k
        where k.source = 'people' and not exists (
            select from core.incident_reports as r where r.report_id::text = k.source_id and r.state = 'accepted'
        )
        returning k.source, k.source_id, k.occurred_at, k.cell
    loop
        delete from core.crime_data as d
        where d.cell = v_crime.cell and d.occurred_at = v_crime.occurred_at
            and d.source = v_crime.source and d.source_id = v_crime.source_id;
    end loop;

    for v_crime in
        select r.report_id::text as source_id, k.category, p.place, st_geohash(p.place, 5) as cell,
            date_trunc('hour', r.occurred_at, coalesce((core.place_at(r.geom)).time_zone, 'UTC')) as occurred_at
        from core.incident_reports as r
        inner join core.incident_kinds as k on k.kind = r.kind and k.category is not null
        cross join lateral core.coarse_position(r.geom, 'street') as p (place)
        where r.state = 'accepted'
            and not exists (select from core.crime_key as c where c.source = 'people' and c.source_id = r.report_id::text)
    loop
        -- The maintenance job creates a partition for every month in which an incident can be reported. If the report's
        -- month has no partition, it has been retired since, so skip the report instead of recreating the partition.
        continue when not exists (
            select from core.periods('core.crime_data') as p
            where v_crime.occurred_at >= p.lower_bound and v_crime.occurred_at < p.upper_bound
        );
        insert into core.crime_key (source, source_id, occurred_at, cell, published_at)
        values ('people', v_crime.source_id, v_crime.occurred_at, v_crime.cell, v_crime.occurred_at);
        insert into core.crime_data (
            source, source_id, occurred_at, cell, time_precision, category, published_category, geom
        )
        values (
            'people', v_crime.source_id, v_crime.occurred_at, v_crime.cell, 'exact', v_crime.category, v_crime.category, v_crime.place
        );
    end loop;
end
$$;

comment on function core.publish_incidents() is
'Synchronises the crimes of the source `people` with the accepted reports in core.incident_reports. Each position is snapped to a 100 m grid and each time is truncated to the hour. Crimes whose report has been withdrawn, refused, erased or deleted are removed. It is the first step of core.refresh_risk().';

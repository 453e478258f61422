create or replace function core.remove_crime_source(p_city_id integer, p_source text) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = off
as $$
declare
    v_needed geometry;
    v_removed bigint;
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    -- Find the area that other cities still need from this source, so that its crimes there are kept. One police force
    -- may be imported for several cities, but its crimes are stored only once.
    select st_union(st_union(v.area, core.risk_area(c))) into v_needed
    from core.crime_coverage as v inner join core.cities as c on c.city_id = v.city_id
    where v.source = p_source and v.city_id <> p_city_id;
    if v_needed is null then
        delete from core.crime_data as d where d.source = p_source;
        get diagnostics v_removed = row_count;
        -- Delete all of the source's rows in core.crime_key, including those of archived months, so that restoring such
        -- a month does not bring the source's crimes back.
        delete from core.crime_key as k where k.source = p_source;
        delete from core.source_categories as s where s.source = p_source;
    else
        with removed as (
            delete from core.crime_data as d
            where d.source = p_source and not st_intersects(v_needed, d.geom)
            returning d.source_id
        )
        delete from core.crime_key as k using removed as r where k.source = p_source and k.source_id = r.source_id;
        get diagnostics v_removed = row_count;
    end if;
    delete from core.crime_coverage as v where v.city_id = p_city_id and v.source = p_source;
    delete from core.crime_loads as l where l.city_id = p_city_id and l.source = p_source;
    -- Delete the publisher's feeds with its last source, or they would bring the crimes back.
    delete from core.feeds as e
    where e.city_id = p_city_id and starts_with(p_source || '/', e.source || '/')
        and not exists (select from core.crime_sources(p_city_id) as s (source) where starts_with(s.source || '/', e.source || '/'));
    delete from core.crime_files as f
    where f.city_id = p_city_id
        and not exists (select from core.crime_loads as l where l.city_id = f.city_id and l.file_digest = f.file_digest);
    return v_removed;
end
$$;

comment on function core.remove_crime_source(integer, text) is
'Removes a crime source from a city, with its crimes, coverage, feeds, import records and rejected rows. Returns the number of crimes deleted. Refresh the risk afterwards.';

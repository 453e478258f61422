create or replace function core.remove_city(p_city_id integer) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform pg_advisory_xact_lock(hashtext('saferoute import'));
    -- Wait for a running risk refresh, which would otherwise write the city's risk again.
    perform pg_advisory_xact_lock(hashtext('core.refresh_risk'));
    perform core.remove_demo_past(p_city_id);
    perform core.remove_crime_source(p_city_id, s.source) from core.crime_sources(p_city_id) as s (source);
    delete from core.cell_edges as c where c.city_id = p_city_id;
    delete from core.edge_risk as r where r.city_id = p_city_id;
    -- Deleting the city's row removes its remaining data through foreign keys and triggers.
    delete from core.cities as c where c.city_id = p_city_id;
end
$$;

comment on function core.remove_city(integer) is
'Deletes a city with its map, crimes, risk, statistics and made-up walkers. People''s walks, alerts and reports in the city are kept, because they belong to their users. Afterwards the caller must refresh the risk and remove the city''s partition regions (see core.release_regions).';

create or replace function core.wheelchair_access(p_city_id integer, p_position geometry) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_access text := core.wheelchair_tag('place', p_position);
    v_in core.found_way_in;
begin
    if v_access is not null then
        return v_access;
    end if;
    -- Few doors are tagged, and a search for help asks this of hundreds of places.
    perform from core.wheelchair_tags as w where w.geom && core.expand_metres(p_position, 250) and w.subject = 'door';
    if not found then
        return coalesce(core.wheelchair_tag('building', p_position), 'unknown');
    end if;
    v_in := core.way_in(p_city_id, p_position);
    -- The position itself may be a door without a building, such as that of a metro station.
    select t.access into v_access
    from st_dump(coalesce(st_collect(v_in.doors, v_in.all_doors), p_position)) as d
    cross join lateral core.wheelchair_tag('door', d.geom) as t (access)
    order by array_position(array['yes', null, 'limited', 'no'], t.access)
    limit 1;
    return coalesce(v_access, core.wheelchair_tag('building', p_position), 'unknown');
end
$$;

comment on function core.wheelchair_access(integer, geometry) is
'Returns whether a wheelchair gets into what lies at a position (EPSG:4326): yes, limited, no or unknown. The tags of '
'the place decide, or else those of its best door, or else those of its building.';
grant execute on function core.wheelchair_access(integer, geometry) to saferoute_api;

create or replace function core.wheelchair_tag(p_subject text, p_position geometry) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
begin
    -- The search rounds positions to six decimals. If two places share a position, the worse verdict counts.
    return (
        select w.access from core.wheelchair_tags as w
        where st_dwithin(w.geom, p_position, 0.000001) and w.subject = p_subject
        order by st_area(w.geom), array_position('{no,limited,yes}', w.access)
        limit 1
    );
end
$$;

comment on function core.wheelchair_tag(text, geometry) is
'Returns the access in core.wheelchair_tags of the door, place or building at a position (EPSG:4326), or null.';
grant execute on function core.wheelchair_tag(text, geometry) to saferoute_api;

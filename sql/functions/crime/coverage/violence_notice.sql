create or replace function core.violence_notice(p_city_id integer, p_line geometry) returns text
language plpgsql stable strict parallel safe security invoker
as $$
begin
    -- Return early if every source of the city has enough data on violent crime. That is the usual case, and it then
    -- costs only one lookup.
    if not exists (select from core.source_violence as v where v.city_id = p_city_id and not v.is_usable) then
        return core.risk_notice(p_city_id);
    end if;
    return coalesce((
        select 'The crime data here has no usable violent crime: the risk reflects other offences, such as theft, and says little about being attacked.'
        from core.risk_coverage as c
        left join core.source_violence as v on v.source = c.source and v.city_id = c.city_id
        cross join lateral st_length(st_intersection(c.area, p_line)) as l (covered)
        where c.city_id = p_city_id and st_intersects(c.area, p_line)
        having 0.9 * max(l.covered) filter (where not v.is_usable) >= coalesce(max(l.covered) filter (where v.is_usable is not false), 0)
    ), core.risk_notice(p_city_id));
end
$$;

comment on function core.violence_notice(integer, geometry) is
'Returns a notice that a walk''s risk leaves out violent crime, if the walk (EPSG:4326) is covered by a source with too little data on violent crime. Returns core.risk_notice if there is no such source, or if a source that has such data covers about as much of the walk.';
grant execute on function core.violence_notice(integer, geometry) to saferoute_api, saferoute_tasks;

create or replace function core.typed_settlement(p_position geometry, p_words text[], out typed text, out instead text)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_box constant geometry := core.expand_metres(p_position, 10000);
begin
    with near as materialized (
        select p.name, core.metres_apart(p_position, p.geom) / core.settlement_radius(p.kind) as share, p.kind
        from core.places as p
        where p.kind in ('town', 'village', 'hamlet', 'suburb', 'quarter', 'neighbourhood') and p.geom && v_box
    )

    -- The map gives settlements as points, so a position is elsewhere only if another one is clearly nearer. A district
    -- does not contradict the town that it is part of.
    select t.name, (
        select o.name from near as o
        where t.share > 1 and o.share < t.share / 2 and (t.kind <> 'town' or o.kind in ('town', 'village'))
        order by o.share limit 1)
    into typed, instead
    from (
        select n.* from near as n
        where (select w <@ p_words and w <> '{}' from core.plain_words(n.name) as w)
        order by n.share limit 1
    ) as t;
end
$$;

comment on function core.typed_settlement(geometry, text[]) is
'Returns as typed the town, village or district within 10 km of a position (EPSG:4326) whose name is among p_words, or null. If the position evidently lies in another one, instead is its name.';
grant execute on function core.typed_settlement(geometry, text[]) to saferoute_api;

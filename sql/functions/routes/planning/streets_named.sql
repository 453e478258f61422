create or replace function core.streets_named(p_city_ids integer[], p_names text[], p_lamps_off text[]) returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_unlit constant text := 'unlit streets';
    v_steps constant text := core.street_name(null, 'steps');
    v_names constant text[] := array(select lower(btrim(n)) from unnest(p_names) as n);
    v_edge_ids bigint[];
    v_found text[];
    v_missing text;
begin
    select array_agg(e.edge_id), array_agg(distinct s.name)
    into v_edge_ids, v_found
    from core.road_edges as e
    cross join lateral (
        values (lower(btrim(core.street_name(coalesce(e.name, e.sidewalk_of), e.highway))))
        union all
        select v_steps where e.highway = 'steps' or e.step_barrier in ('steps', 'stile', 'ladder', 'escalator')
    ) as s (name)
    cross join lateral core.lighting(e, p_lamps_off) as l
    where e.city_id = any(p_city_ids) and (s.name = any(v_names) or not l.is_lit and v_unlit = any(v_names));
    v_missing := (select min(n) from unnest(p_names) as n where lower(btrim(n)) <> all(v_found || v_unlit));
    if v_missing is not null then
        perform core.fail('SR170', v_missing);
    end if;
    return coalesce(v_edge_ids, '{}');
end
$$;

comment on function core.streets_named(integer[], text[], text[]) is
'Returns the edges of all streets with these names, including their sidewalks. Names match those in a walk''s steps, ignoring case and surrounding spaces. "the steps" includes steps that have a name, single steps, stiles, ladders and escalators. Raises SR170 for an unknown name. The special name "unlit streets" selects the ways that are tagged as not lit or have p_lamps_off, and raises no error if there are none.';
grant execute on function core.streets_named(integer[], text[], text[]) to saferoute_api;

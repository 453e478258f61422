create or replace function core.open_walk(
    p_city_ids integer[],
    p_arcs text,
    p_from_edge bigint,
    p_from_at point,
    p_to_edge bigint,
    p_to_at point,
    p_at timestamptz,
    p_aversion float8,
    p_least_m float8,
    out arcs bigint[],
    out nodes bigint[],
    out cost float8
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_free_m float8 := 0;
    v_closed record;
    v_is_on_closed_way boolean;
    v_open text;
begin
    loop
        v_closed := core.closed_at(p_city_ids, p_at, p_from_at, p_to_at, v_free_m, p_least_m);
        v_is_on_closed_way := coalesce(v_is_on_closed_way, p_from_edge = any(v_closed.edge_ids), false);
        v_open := p_arcs;
        -- Pass the closed ids as a subquery, which is hashed. With a literal list the planner would examine every
        -- element, which takes 100 ms for thousands.
        if v_closed.edge_ids is not null then
            -- A walk may begin on a closed way, but not end on one. So if the destination's way is closed, also remove
            -- the arcs to the destination (-13 to -15, see core.end_arcs).
            v_open := format(
                'select * from (%s) as a where arc not in (select unnest(%L::bigint[]))', v_open,
                v_closed.edge_ids || case when p_to_edge = any(v_closed.edge_ids) then '{-13,-14,-15}'::bigint[] end);
        end if;
        if v_closed.vertex_ids is not null then
            v_open := format(
                'select * from (%s) as g
                where source not in (select unnest(%L::bigint[])) and target not in (select unnest(%2$L::bigint[]))',
                v_open, v_closed.vertex_ids);
        end if;
        select w.* into arcs, nodes, cost from core.least_cost_walk(v_open, p_from_at, p_to_at, p_aversion) as w;
        exit when cost is not null or v_open = p_arcs or not core.is_locked_in(v_open, p_from_at, p_to_at, v_is_on_closed_way);
        v_free_m := greatest(100, 2 * v_free_m);
    end loop;
end
$$;

comment on function core.open_walk(integer[], text, bigint, point, bigint, point, timestamptz, float8, float8) is
'Run core.least_cost_walk without the ways and gates that are closed during the walk (see core.closed_at for p_least_m). If the walker is locked in, for example in a closed park, the walk may still lead out. The search is then repeated, ignoring the closures within 100 m of the start, then within 200 m, 400 m and so on, until a walk exists.';
grant execute on function core.open_walk(integer[], text, bigint, point, bigint, point, timestamptz, float8, float8) to saferoute_api;

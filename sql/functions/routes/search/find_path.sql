create or replace function core.find_path(
    p_city_id integer,
    p_from_edge bigint,
    p_from_fraction float8,
    p_to_edge bigint,
    p_to_fraction float8,
    p_at timestamptz,
    p_aversion float8,
    p_is_open boolean default false,
    p_avoided bigint[] default '{}',
    p_straight_m float8 default 0,
    p_is_dark boolean default false,
    p_near_pieces core.near_piece[] default '{}',
    p_lamps_off text[] default '{}',
    p_entered_circles circle[] default '{}',
    p_known_m float8 default 0,
    out edge_ids bigint[],
    out from_fractions float8[],
    out to_fractions float8[],
    out cost float8,
    out proven_optimal boolean
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set max_parallel_workers_per_gather = '0'
set jit = 'off'
as $$
declare
    v_from_at constant point := core.link_point(p_from_edge, p_from_fraction);
    v_to_at constant point := core.link_point(p_to_edge, p_to_fraction);
    v_arcs text := core.path_arcs(
        p_city_id, p_from_edge, p_from_fraction, v_from_at, p_to_edge, p_to_fraction, v_to_at, p_at, p_aversion, p_is_dark,
        p_lamps_off);
    v_slack_m constant float8 := core.first_slack(v_from_at, v_to_at, p_aversion, p_entered_circles, p_known_m);
    v_is_restricted constant boolean := p_avoided <> '{}' or cardinality(p_near_pieces) > 0;
    v_allowed text;
    v_unrestricted bigint[];
    v_ends record;
    v_corners record;
    v_walk record;
begin
    select t.city_id, t.component = f.component as are_joined into v_ends
    from core.road_links as f cross join core.road_links as t
    where f.edge_id = p_from_edge and t.edge_id = p_to_edge;
    if v_ends.city_id <> p_city_id then
        v_corners := core.shared_corners(p_city_id, v_ends.city_id);
        v_ends.are_joined := v_corners.places is not null;
        v_arcs := core.joined_arcs(v_arcs, core.path_arcs(
            v_ends.city_id, p_from_edge, p_from_fraction, v_from_at, p_to_edge, p_to_fraction, v_to_at, p_at, p_aversion, p_is_dark,
            p_lamps_off
        ), v_corners.vertex_ids, v_corners.other_ids, v_corners.places);
    end if;
    -- Skip the search if start and destination lie in unconnected parts of the street network. It would read the whole
    -- city before failing.
    while v_ends.are_joined loop
        v_allowed := v_arcs;
        if v_is_restricted then
            v_allowed := core.without_other_estates(v_arcs, v_unrestricted || array[p_from_edge, p_to_edge]);
        end if;
        if p_avoided <> '{}' then
            v_allowed := format(
                'select * from (%s) as v where arc not in (select unnest(%L::bigint[]))', v_allowed, p_avoided);
        end if;
        if cardinality(p_near_pieces) > 0 then
            v_allowed := core.with_surcharges(
                v_allowed, p_near_pieces, p_entered_circles, p_aversion,
                p_from_edge, p_from_fraction, p_to_edge, p_to_fraction);
        end if;
        if p_is_open and exists (select from core.road_closures as c where c.city_id in (p_city_id, v_ends.city_id)) then
            v_walk := core.open_walk(p_city_id, v_allowed, p_from_edge, v_from_at, p_to_edge, v_to_at, p_at, v_slack_m, p_straight_m);
        else
            v_walk := core.least_cost_walk(v_allowed, v_from_at, v_to_at, v_slack_m);
        end if;
        cost := v_walk.cost;
        exit when cost is not null or not v_is_restricted or v_unrestricted is not null;
        -- Try once more if even a walk without restrictions must pass through an estate.
        v_unrestricted := (core.least_cost_walk(v_arcs, v_from_at, v_to_at, v_slack_m)).arcs;
        exit when not exists (select from core.road_links as l where l.edge_id = any(v_unrestricted) and l.is_threshold);
    end loop;
    proven_optimal := cost is not null;
    if not proven_optimal then
        return;
    end if;

    with pieces as (
        select u.i, coalesce(a.edge_id, l.edge_id) as edge_id,
            coalesce(a.from_fraction, (l.target = u.node)::integer) as from_fraction,
            coalesce(a.to_fraction, (l.source = u.node)::integer) as to_fraction
        from unnest(v_walk.arcs, v_walk.nodes) with ordinality as u (arc, node, i)
        left join core.end_arcs(
            p_from_edge, p_from_fraction, v_from_at, p_to_edge, p_to_fraction, v_to_at) as a on a.arc = u.arc
        left join core.road_links as l on l.edge_id = u.arc
        where u.node <> -2 and u.arc > -100
    )

    select array_agg(p.edge_id order by p.i), array_agg(p.from_fraction order by p.i),
        array_agg(p.to_fraction order by p.i)
    into edge_ids, from_fractions, to_fractions
    from pieces as p
    -- Drop pieces of zero length, unless the whole walk has zero length.
    where p.from_fraction <> p.to_fraction
        or p.i = 1 and not exists (select from pieces as o where o.from_fraction <> o.to_fraction);
end
$$;

comment on function core.find_path(
    integer, bigint, float8, bigint, float8, timestamptz, float8, boolean, bigint[], float8, boolean, core.near_piece[],
    text[], circle[], float8
) is
'Find the walk with the least sum of core.link_cost at p_at between two points on road links. The destination may be in a neighbouring city whose map shares junctions with this one (core.shared_corners). Returns the edges in walking order, or nulls if there is no walk. For each edge it also returns where the walk enters and leaves it, as fractions of its length from its source vertex. If p_is_open, the walk avoids closed ways and gates (see core.open_walk for p_straight_m). The links in p_avoided are used only if the walk starts or ends on them, and core.with_surcharges applies p_near_pieces and p_entered_circles. See core.first_slack for p_known_m. docs/explanations/routing.md proves that the result is optimal.';
grant execute on function core.find_path(
    integer, bigint, float8, bigint, float8, timestamptz, float8, boolean, bigint[], float8, boolean, core.near_piece[],
    text[], circle[], float8
)
to saferoute_api;

create or replace function core.night_penalty(p_edge core.road_edges) returns real
language sql immutable parallel safe security invoker
as $$
select (
    p_edge.isolation
    -- The milder kinds of isolation have half the penalty. The other kinds keep the full penalty, so that after dark a
    -- trail in the woods never costs less than a street whose core.search_risk is 1.
    * case
        when p_edge.isolation_reason not in ('service road', 'far from houses', 'unlit', 'no sidewalk')
            -- A main road far from houses, such as a parkway, seldom has a sidewalk unless one is mapped.
            or p_edge.isolation_reason = 'far from houses' and p_edge.highway in ('trunk', 'primary', 'secondary')
            and p_edge.has_sidewalk is not true
            -- The reason 'unlit' hides that a path lies in the woods, where it must not cost less than a lit one.
            or p_edge.isolation_reason = 'unlit' and core.way_class(p_edge.highway) = 'path' and not p_edge.is_sidewalk
            or p_edge.isolation_reason is null
            then case when p_edge.is_lit then 0.6 else 1 end
        -- At 0.3, Washington's lamps drew walks from lit streets into alleys and onto the road round a reservoir.
        when p_edge.is_lit then 0.45
        else 0.5
    end
)::real
$$;

comment on function core.night_penalty(core.road_edges) is
'Returns the penalty, 0 to 1, that a search adds to an edge''s risk after dark. The function sets no search_path, so that PostgreSQL can inline it.';

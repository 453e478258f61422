create or replace function core.joined_arcs(
    p_arcs text, p_other_arcs text, p_vertex_ids bigint[], p_other_ids bigint[], p_places point[]
) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select format(
    $query$
    select * from (%s) as a where arc not in (-13, -14)
    union all
    select * from (%s) as b where arc not in (-11, -12)
    union all
    select -100 - row_number() over (), u.source, u.target, 0, 0, u.at, u.at, 0
    from unnest(%L::bigint[], %L::bigint[], %L::point[]) as u (source, target, at)
    $query$,
    p_arcs, p_other_arcs, p_vertex_ids, p_other_ids, p_places)
$$;

comment on function core.joined_arcs(text, text, bigint[], bigint[], point[]) is
'Build one query for the arcs (core.path_arcs) of both the start city and the destination city of a walk. It adds arcs of zero length, with ids from -101 downwards, that join the two maps at the junctions that they share (core.shared_corners).';
grant execute on function core.joined_arcs(text, text, bigint[], bigint[], point[]) to saferoute_api;

-- migration: pre
-- A described walk carries what guidance needs, so that its streets are read only once.

-- Older releases get these types from sql/, complete.
do $$
begin
    if to_regtype('core.walk_segment') is not null then
        alter type core.walk_segment alter attribute side_bearings type integer[],
        add attribute fork_edge_ids bigint[], add attribute bearing float8;
    end if;
    if to_regtype('core.offered_walk') is not null then
        create type core.walk_piece as (
            edge_id bigint,
            length_m float8,
            isolation float8,
            vertex_id bigint,
            risk float8,
            is_fast boolean,
            name text,
            kind text,
            geom geometry
        );
        alter type core.offered_walk add attribute crossings core.road_crossing[], add attribute pieces core.walk_piece[];
    end if;
end
$$;

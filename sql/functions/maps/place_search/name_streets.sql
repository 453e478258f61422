create or replace function core.name_streets(p_city_id integer) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    delete from core.named_streets as s where s.city_id = p_city_id;
    with pieces as (
        select
            e.name,
            e.geom,
            e.length_m,
            -- Cluster the edges of each name. Edges within 0.003 degrees (about 300 m) of each other form one street.
            st_clusterdbscan(e.geom, 0.003, 1) over (partition by e.name) as number
        from core.road_edges as e
        where e.city_id = p_city_id and e.name is not null
    ),

    streets as (
        select p.name, p.number, st_collect(p.geom) as geom, sum(p.length_m) as length_m
        from pieces as p
        group by p.name, p.number
    )

    insert into core.named_streets (city_id, name, number, words, place, bounds, length_m)
    select
        p_city_id, s.name, s.number, array_to_tsvector(w.words),
        st_closestpoint(s.geom, st_centroid(s.geom)),
        -- Add a margin, so that the bounding box of a street that runs exactly north does not have zero width.
        st_makeenvelope(
            st_xmin(s.geom) - 1e-6, st_ymin(s.geom) - 1e-6, st_xmax(s.geom) + 1e-6, st_ymax(s.geom) + 1e-6, 4326),
        s.length_m
    from streets as s
    cross join lateral core.plain_words(s.name) as w (words)
    where w.words <> '{}';
end
$$;

comment on function core.name_streets(integer) is
'Rebuild core.named_streets for a city. Road edges with the same name count as different streets if they are more than about 300 m apart.';

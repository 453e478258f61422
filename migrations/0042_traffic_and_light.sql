-- migration: pre
-- Streets get a speed limit, and penalties for traffic and for being unlit. The next import of a map fills them.

alter table core.road_edges
add column if not exists speed_kmh real,
add column if not exists has_shops boolean not null default false;

alter table core.road_links
add column if not exists is_fast boolean,
add column if not exists base_penalty real not null default 0,
add column if not exists quiet_penalty real not null default 0;

-- Older releases get these types from sql/, complete.
do $$
begin
    if to_regtype('core.offered_walk') is not null then
        if to_regtype('core.road_crossing') is null then
            create type core.road_crossing as (at_m float8, road text, crossing text);
        end if;
        alter type core.turn add attribute fast_before_m float8;
        alter type core.offered_walk add attribute fast_m float8, add attribute unmarked_crossings core.road_crossing[];
    end if;
    if to_regtype('core.walk_segment') is not null then
        alter type core.walk_segment add attribute is_fast boolean;
    end if;
end
$$;

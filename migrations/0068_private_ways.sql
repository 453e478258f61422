-- migration: pre
alter table core.road_edges
add column if not exists privacy text,
add column if not exists estate integer,
add column if not exists is_threshold boolean not null default false;

alter table core.road_links
add column if not exists estate integer,
add column if not exists is_threshold boolean not null default false;

do $$
begin
    if to_regtype('core.turn') is not null then
        alter type core.turn add attribute privacy text;
    end if;
    if to_regtype('core.walk_piece') is not null then
        alter type core.walk_piece add attribute privacy text;
    end if;
    if to_regtype('core.walk_segment') is not null then
        alter type core.walk_segment add attribute privacy text;
    end if;
end
$$;

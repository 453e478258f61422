-- migration: pre
alter table core.road_edges
add column if not exists step_barrier text,
add column if not exists is_step_free_known boolean,
add column if not exists has_separate_sidewalk boolean not null default false,
add column if not exists is_for_customers boolean not null default false,
add column if not exists conveyance text,
add column if not exists lift_ends smallint not null default 0,
add column if not exists floor real,
add column if not exists lamp_hours text;

alter table core.road_links
add column if not exists lamp_hours text,
add column if not exists unlit_penalty real not null default 0;

alter table if exists core.road_surroundings add column if not exists lamp_hours text;

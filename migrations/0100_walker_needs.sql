-- migration: pre
do $$
begin
    if to_regtype('core.walker_needs') is null then
        create type core.walker_needs as (speed_mps float8, is_step_free boolean, keep_away circle[]);
    end if;
    if to_regtype('core.near_piece') is null then
        create type core.near_piece as (
            edge_id bigint, begins float8, ends float8, surcharge_m integer, inside_m real, is_nearer boolean
        );
    end if;
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute speed_mps float8, add attribute is_step_free boolean,
        add attribute kept_away bigint[], add attribute near_pieces core.near_piece[], add attribute needs_notice text;
    end if;
    if to_regtype('core.walk_wish') is not null then
        alter type core.walk_wish add attribute needs core.walker_needs;
    end if;
end
$$;

alter table if exists core.watches add column if not exists stated_pace_mps real;

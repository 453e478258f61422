-- migration: pre
-- Streets record where they meet main roads, so that directions can name crossings. The next import fills the column.

create type core.road_contact as (fraction real, is_before boolean, side real, road text, crossing text);
alter table core.road_edges add column if not exists road_contacts core.road_contact[];

-- Older releases get these types from sql/, complete.
do $$
begin
    if to_regtype('core.maneuver') is not null then
        alter type core.walk_segment add attribute crossing text, add attribute crossed_road text;
        alter type core.maneuver add attribute notes_before jsonb, add attribute notes_after jsonb;
    end if;
end
$$;

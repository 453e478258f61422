-- migration: pre
do $$
begin
    if to_regtype('core.turn') is not null then
        alter type core.turn add attribute passage text;
    end if;
    if to_regtype('core.walk_piece') is not null then
        alter type core.walk_piece add attribute passage text;
    end if;
    if to_regtype('core.walk_segment') is not null then
        alter type core.walk_segment add attribute passage text;
    end if;
    if to_regtype('core.offered_walk') is not null then
        alter type core.offered_walk add attribute carriageway_m float8;
    end if;
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute lamps_off text[];
    end if;
end
$$;

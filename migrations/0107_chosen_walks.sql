-- migration: pre
do $$
begin
    if to_regtype('core.walk_wish') is not null then
        alter type core.walk_wish add attribute guidance jsonb, add attribute has_usual_aversions boolean;
    end if;
    if to_regtype('core.offered_walk') is not null then
        alter type core.offered_walk add attribute night_penalty_m float8, add attribute step_free_unknown_m float8,
        add attribute is_map_old boolean, add attribute quiet_penalty_m float8;
    end if;
end
$$;

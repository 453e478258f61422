-- migration: pre
-- A walk names the closures that it ends at or goes round.
do $$
begin
    if to_regtype('core.trip') is not null then
        alter type core.trip add attribute closed_end_edge bigint;
    end if;
    if to_regtype('core.found_walk') is not null then
        alter type core.found_walk add attribute bypassed_edges bigint[];
    end if;
end
$$;

create or replace function core.is_indoors(p_watch core.watches, p_at_m geometry, p_accuracy_m real) returns boolean
language plpgsql stable parallel safe security invoker
as $$
begin
    return st_distance(st_boundary(p_watch.building_m), p_at_m) > case
        when p_watch.arriving_since is not null then least(coalesce(p_accuracy_m, 0) / 2, 5)
        else greatest(coalesce(p_accuracy_m, 10), 5)
    end;
end
$$;

comment on function core.is_indoors(core.watches, geometry, real) is
'Returns whether a position within the building of a watch''s destination (in projected metres) is too far from its walls to have drifted in. Less is asked of a walker who has come by a door.';
grant execute on function core.is_indoors(core.watches, geometry, real) to saferoute_api, saferoute_tasks;

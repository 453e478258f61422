create or replace function core.check_closed_share(p_layer core.local_layers, p_is_allowed boolean) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_large_share constant float8 := 0.1;
    -- In a village, one street is a large share.
    v_least_m constant float8 := 5000;
    v_closed_m float8;
    v_share float8;
    v_message text;
begin
    select coalesce(sum(e.length_m::float8), 0) into v_closed_m
    from core.road_edges as e
    where e.edge_id in (
        select c.edge_id
        from core.local_features as f
        inner join core.road_closures as c on f.feature_id = c.feature_id
        where f.layer_id = p_layer.layer_id and coalesce(f.ends_at > now(), true)
    );
    select v_closed_m / sum(e.length_m::float8) into v_share
    from core.road_edges as e
    where e.city_id = p_layer.city_id;
    if v_share <= v_large_share or (v_closed_m < v_least_m and v_share < 0.75) then
        return;
    end if;
    v_message := format(
        'The layer closes %s %% of the city''s ways, now or later, so walks may be long or impossible.',
        round(100 * v_share)
    );
    if not p_is_allowed then
        raise restrict_violation using message = v_message, hint = 'If that is meant, set p_may_close_much.';
    end if;
    raise warning using message = v_message;
end
$$;

comment on function core.check_closed_share(core.local_layers, boolean) is
'Raise an error, or a warning if p_is_allowed, if the closures of a layer that are not over close a large share of '
'the city''s ways. One wrong shape would otherwise leave everybody without a walk.';

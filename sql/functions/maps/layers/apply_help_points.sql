create or replace function core.apply_help_points(p_city_id integer) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- No walk leads to a place that is farther from every way (see core.snap_position).
    v_reach_m constant float8 := 300;
    v_layer_ids constant integer[] := array(
        select l.layer_id from core.local_layers as l where l.city_id = p_city_id and l.kind = 'help');
begin
    update core.local_features as f set is_matched = not f.is_matched
    where f.layer_id = any(v_layer_ids) and f.is_matched <> exists (
        select from core.road_edges as e
        where e.geom && core.expand_metres(f.geom, v_reach_m) and e.city_id + 0 = p_city_id
            and st_dwithin(e.geom::geography, f.geom::geography, v_reach_m));

    delete from core.places as p where p.city_id = p_city_id and p.help_kind = 'help_point';
    insert into core.places (
        city_id, kind, help_kind, name, geom, opening_hours, open_minutes, unknown_minutes, first_week, week_schedules)
    select
        p_city_id, 'help_point', 'help_point', f.name, f.geom, f.opening_hours, f.open_minutes, f.unknown_minutes,
        f.first_week, f.week_schedules
    from core.local_features as f
    where f.layer_id = any(v_layer_ids) and f.is_matched;
end
$$;

comment on function core.apply_help_points(integer) is
'Write the help points of a city''s layers into core.places. It is a step of core.apply_layers.';

create or replace function core.publish_positions(p_points core.uploaded_point[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Force a generic plan. For a short array a custom plan looks cheaper, so PostgreSQL would otherwise plan the query
-- again on every call.
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_publications text;
begin
    with moved as (
        insert into core.live_positions as l (journey_id, user_id, recorded_at, geom, speed_mps, accuracy_m)
        select p.journey_id, p.user_id, p.recorded_at, p.geom, p.speed_mps, p.accuracy_m
        from unnest(p_points) as p
        where p.journey_id is not null
        on conflict (journey_id) do update set
            recorded_at = excluded.recorded_at, geom = excluded.geom, speed_mps = excluded.speed_mps, accuracy_m = excluded.accuracy_m
        where excluded.recorded_at > l.recorded_at
        returning l.journey_id, l.recorded_at, l.geom, l.speed_mps, l.accuracy_m
    )

    -- Build the JSON by concatenation, because json_build_object takes three times as long. This is safe because no
    -- value needs escaping.
    select string_agg(concat(
        '{"topic":"journey:', m.journey_id, '","message":{"type":"position","topic":"journey:', m.journey_id,
        '","seq":', core.microseconds(m.recorded_at), ',"lon":', st_x(m.geom), ',"lat":', st_y(m.geom),
        ',"recorded_at":"', to_char(m.recorded_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US'),
        'Z","speed_mps":', coalesce(m.speed_mps::text, 'null'),
        ',"accuracy_m":', coalesce(core.poor_accuracy(m.accuracy_m)::text, 'null'), '}}'
    ), ',')
    into v_publications
    from moved as m;
    -- Append all messages at once. Calling core.publish for each would copy the growing list every time.
    perform set_config(
        'response.publications', concat_ws(',', nullif(current_setting('response.publications', true), ''), v_publications), true
    );
end
$$;

comment on function core.publish_positions(core.uploaded_point[]) is
'Stores these points as the live positions of their walks and publishes them. A point is skipped unless it is newer than the walk''s current live position. Pass at most one point for each walk, ordered by journey_id so that two callers cannot deadlock.';
grant execute on function core.publish_positions(core.uploaded_point[]) to saferoute_api, saferoute_ingest;

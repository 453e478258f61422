create or replace function core.store_calls(p_count integer, p_points core.uploaded_point[], p_may_repeat boolean)
returns text[]
language plpgsql volatile parallel unsafe security invoker
as $$
declare
    v_repeated integer[] := '{}';
    v_sent integer[] := array_fill(0, array[p_count]);
    v_duplicates integer[] := v_sent;
    v_answers text[] := array_fill(null::text, array[p_count]);
    v_point core.uploaded_point;
    v_nth integer;
begin
    if p_may_repeat then
        with inserted as (
            insert into core.journey_points (
                journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct
            )
            select p.journey_id, p.recorded_at, p.cell, p.user_id, p.geom, p.speed_mps, p.accuracy_m, p.battery_pct
            from unnest(p_points) as p
            on conflict do nothing
            returning journey_id, recorded_at
        )

        select coalesce(array_agg(p.nth), '{}') into v_repeated
        from unnest(p_points) as p
        where (p.journey_id, p.recorded_at) not in (select i.journey_id, i.recorded_at from inserted as i);
    else
        -- ON CONFLICT would look up every key twice, and read the catalogs for each partition that it touches.
        insert into core.journey_points (
            journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct
        )
        select p.journey_id, p.recorded_at, p.cell, p.user_id, p.geom, p.speed_mps, p.accuracy_m, p.battery_pct
        from unnest(p_points) as p;
    end if;
    foreach v_point in array coalesce(p_points, '{}') loop
        v_sent[v_point.nth] := v_sent[v_point.nth] + 1;
    end loop;
    foreach v_nth in array v_repeated loop
        v_duplicates[v_nth] := v_duplicates[v_nth] + 1;
    end loop;
    for v_call in 1..p_count loop
        -- Leave a call without any new point to core.record_points. An apparent duplicate may be a different position
        -- with the same time as a stored one, which that function keeps.
        continue when v_sent[v_call] = v_duplicates[v_call];
        v_answers[v_call] := concat(
            '{"accepted" : ', v_sent[v_call] - v_duplicates[v_call], ', "duplicates" : ', v_duplicates[v_call],
            ', "quarantined" : []}'
        );
    end loop;
    return v_answers;
end
$$;

comment on function core.store_calls(integer, core.uploaded_point[], boolean) is
'Stores the points that core.judge_calls has accepted from p_count calls. Returns each call''s response as JSON text, '
'or null if it has no new point. Unless p_may_repeat is true, a point that is already stored raises a unique '
'violation. Pass the points in key order, or two concurrent runs could deadlock.';
grant execute on function core.store_calls(integer, core.uploaded_point[], boolean) to saferoute_ingest;

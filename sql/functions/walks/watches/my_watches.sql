create or replace function core.my_watches(p_user_id uuid) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- The plan is kept, so it must use the index even if it is made while the table is still small.
set enable_seqscan = 'off'
as $$
begin
    return (
        select coalesce(json_agg(
            core.watch_summary(w)::jsonb || jsonb_build_object('geofences', core.geofences_of(w)) order by w.created_at desc, w.journey_id desc
        ), '[]')
        from core.watches as w
        where w.user_id = p_user_id and w.ended_at is null
    );
end
$$;

comment on function core.my_watches(uuid) is 'Returns the user''s watches that have not ended, newest first.';
grant execute on function core.my_watches(uuid) to saferoute_api;

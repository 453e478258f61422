create or replace function core.note_urgent_walks(p_journey_ids uuid[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- The plan is kept, so it must use the index even if it is made while the table is still small.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
begin
    update core.live_positions as l set urgent_since = clock_timestamp()
    where l.journey_id = any(p_journey_ids) and l.urgent_since is null;
end
$$;

comment on function core.note_urgent_walks(uuid[]) is
'Tells the sweep to skip no more checks of these walks. An upload does not change the watch itself, because it must '
'never wait for a sweep.';
grant execute on function core.note_urgent_walks(uuid[]) to saferoute_api, saferoute_ingest;

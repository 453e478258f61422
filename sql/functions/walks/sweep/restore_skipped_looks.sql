create or replace function core.restore_skipped_looks() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- The plan is kept, so it must use the index even if it is made while the table is still small.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
begin
    update core.watches as u set next_look_at = u.skipped_look_at, skipped_look_at = null
    where u.journey_id = any(array(
        select w.journey_id
        from core.watches as w
        where
            w.journey_id = any(array(
                select l.journey_id from core.live_positions as l
                where l.urgent_since > now() - interval '45 seconds'
            ))
            and case when w.skipped_look_at < w.next_look_at then core.lock_walker(w.user_id, 'try') end
        for no key update skip locked
    ));
end
$$;

comment on function core.restore_skipped_looks() is
'Gives the skipped check back to the watches whose walks have just become urgent (core.note_urgent_walks). A walker '
'whom somebody else has locked is left to the next sweep.';
grant execute on function core.restore_skipped_looks() to saferoute_tasks;

create or replace function core.live_history() returns text
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_tables constant oid[] := array[
        'core.journeys', 'core.watches', 'core.journey_shares', 'core.journey_events', 'core.inbox_entries',
        'core.alerts', 'core.live_changes'
    ]::regclass[];
begin
    return (
        select
            concat_ws(
                ',',
                -- After a failover, a restore or a crash, commits may be lost and their ids used again. The postmaster
                -- can outlive a crash, but the statistics are reset.
                date_part('epoch', pg_postmaster_start_time()),
                date_part('epoch', pg_stat_get_bgwriter_stat_reset_time()),
                -- TRUNCATE gives a table a new file, and a trigger that was disabled for a moment has a new xmin.
                string_agg(concat(pg_relation_filenode(t.tgrelid), ':', t.xmin), ',' order by t.tgrelid)
            )
        from pg_catalog.pg_trigger as t
        where t.tgrelid = any(v_tables) and t.tgname = '_700_note_live_change' and t.tgenabled = 'A'
        -- A standby's snapshots do not list the running transactions.
        having count(*) = cardinality(v_tables) and not pg_is_in_recovery()
    );
end
$$;

comment on function core.live_history() is
'Returns a text without spaces that stays the same for as long as core.live_changes records every change. Returns '
'null on a standby, and while a trigger is missing or not set to ENABLE ALWAYS.';
grant execute on function core.live_history() to saferoute_live;

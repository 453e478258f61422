create or replace function live.changes_since(
    p_bookmark text, out id_suffixes text[], out bookmark text, out read_at float8
)
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
-- The table may be nearly empty when the query is planned.
set enable_seqscan = off
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    -- The function is STABLE, so all its queries use this snapshot.
    v_snapshot constant pg_snapshot := pg_current_snapshot();
    v_seen constant pg_snapshot := split_part(p_bookmark, ' ', 1)::pg_snapshot;
    v_history constant text := core.live_history();
begin
    bookmark := v_snapshot::text || ' ' || v_history;
    read_at := date_part('epoch', now());
    if v_history = split_part(p_bookmark, ' ', 2) then
        select coalesce(array_agg(distinct c.id_suffix), '{}') into id_suffixes
        from core.live_changes as c
        where
            c.xact_id >= pg_snapshot_xmax(v_seen) and c.xact_id < pg_snapshot_xmax(v_snapshot)
            -- These transactions were running at the last poll. A counter or a clock would miss their changes.
            or c.xact_id = any(array(select pg_snapshot_xip(v_seen)))
        having bool_or(c.deleted_xact_id >= pg_snapshot_xmin(v_seen)) is not true;
    end if;
end
$$;

comment on function live.changes_since(text) is
'Returns the id suffixes of the walks and inboxes whose changes were committed since p_bookmark, the bookmark for '
'the next call, and the Unix time. id_suffixes is null if anything may have changed: without a bookmark, if unseen '
'changes have expired, and if core.live_history differs.';
alter function live.changes_since(text) owner to saferoute_live;
grant execute on function live.changes_since(text) to authenticator;

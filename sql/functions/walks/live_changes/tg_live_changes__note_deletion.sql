create or replace function live.tg_live_changes__note_deletion() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    insert into core.live_changes as c (id_suffix, deleted_xact_id)
    select
        '' as id_suffix,
        least(
            max(greatest(o.xact_id, o.deleted_xact_id)),
            -- A dump of another server can bring ids from the future, which would otherwise be handed on for ever.
            greatest(pg_current_xact_id(), pg_snapshot_xmax(pg_current_snapshot()))
        ) as deleted_xact_id
    from old_rows as o
    having count(*) > 0
    on conflict (xact_id, id_suffix) do update
        set deleted_xact_id = greatest(c.deleted_xact_id, excluded.deleted_xact_id);
    return null;
end
$$;

comment on function live.tg_live_changes__note_deletion() is
'Notes the newest transaction whose changes were deleted, so that a gateway that has not seen them reads everything '
'again.';
alter function live.tg_live_changes__note_deletion() owner to saferoute_live;

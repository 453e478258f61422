create or replace function core.remove_tracker(p_user_id uuid, p_tracker_id uuid, p_always boolean default false) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.trackers as t set
    digest = null,
    revoked_at = now(),
    -- Whoever holds the phone must not be able to cut an open alert off from its positions.
    removed_digest = (
        select t.digest
        where (p_always or exists (select from core.alert_settings as s where s.user_id = p_user_id and s.code_salt is not null))
            and exists (select from core.alerts as a where a.user_id = p_user_id and a.ended_at is null)
    )
where t.tracker_id = p_tracker_id and t.user_id = p_user_id and t.revoked_at is null;
select ops.record_revocation(
    'trackers', jsonb_build_object('tracker_id', p_tracker_id, 'user_id', p_user_id), '{digest,revoked_at}'
);
$$;

comment on function core.remove_tracker(uuid, uuid, boolean) is
'Removes one of a user''s trackers, which revokes its key. Does nothing if the user has no such tracker. An open alert keeps getting its positions if the user has ever set a cancel code, or if p_always is true.';
grant execute on function core.remove_tracker(uuid, uuid, boolean) to saferoute_api;

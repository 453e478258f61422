create or replace function core.what_outlives_a_restore(p_since timestamptz) returns jsonb
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select jsonb_build_object(
    'alarms', core.save_alarms(p_since),
    'erasures', (
        select coalesce(jsonb_agg(to_jsonb(e) order by e.began_at), '[]') from core.erasures as e
    ),
    'archive_days', (select c.archive_days from core.retention_choice as c),
    'archives', (
        select coalesce(jsonb_agg(to_jsonb(a) order by a.archive_id), '[]') from core.partition_archives as a
    ),
    -- Look back one more hour, because a transaction that committed after p_since may have started before it.
    'consents', (
        select coalesce(jsonb_agg(to_jsonb(c) order by c.recorded_at), '[]')
        from core.contact_consents as c
        where c.recorded_at > p_since - interval '1 hour'
    ),
    'refusals', (
        select coalesce(jsonb_agg(r), '[]')
        from (
            select c.contact_id, c.state, c.answered_at, core.address_digest(c.user_id, c.channel, c.address) as address_digest
            from core.contacts as c
            union all
            -- A contact who was deleted by mistake comes back, and only the log of consents has their last answer.
            (
                select distinct on (g.contact_id, g.address_digest) g.contact_id, g.event, g.recorded_at, g.address_digest
                from core.contact_consents as g
                where g.event <> 'invited' and not exists (select from core.contacts as c where c.contact_id = g.contact_id)
                order by g.contact_id, g.address_digest, g.recorded_at desc
            )
        ) as r
        where r.state in ('declined', 'withdrawn') and r.answered_at > p_since - interval '1 hour'
    ),
    'removed_contacts', (
        select coalesce(jsonb_agg(distinct g.contact_id), '[]')
        from core.contact_consents as g
        where
            g.event = 'removed' and g.recorded_at > p_since - interval '1 hour'
            and not exists (select from core.contacts as c where c.contact_id = g.contact_id)
    ),
    'removed_journeys', (
        select coalesce(jsonb_agg(to_jsonb(r)), '[]')
        from core.removed_journeys as r
        where r.removed_at > p_since - interval '1 hour'
    ),
    'revoked_keys', (
        select coalesce(jsonb_object_agg(k.api_key_id, k.revoked_at), '{}')
        from core.api_keys as k
        where k.revoked_at is not null
    ),
    'revoked_shares', (
        select coalesce(jsonb_object_agg(s.share_id, s.revoked_at), '{}')
        from core.journey_shares as s
        where s.revoked_at > p_since - interval '1 hour'
    ),
    'revoked_trackers', (
        select coalesce(jsonb_object_agg(t.tracker_id, t.revoked_at), '{}')
        from core.trackers as t
        where t.revoked_at > p_since - interval '1 hour'
    ),
    'accounts', (
        select coalesce(jsonb_agg(to_jsonb(u) order by u.changed_at), '[]') from core.users as u where u.changed_at > p_since - interval '1 hour'
    ),
    -- Removed devices and void undo links leave no row, so list those that are still there.
    'endpoints', (select coalesce(jsonb_agg(e.endpoint_id), '[]') from core.notification_endpoints as e),
    'open_notices', (select coalesce(jsonb_agg(n.notice_id), '[]') from core.access_notices as n where n.undone_at is null),
    'withdrawn_incidents', (
        select coalesce(jsonb_agg(r.report_id), '[]')
        from core.incident_reports as r
        where r.state = 'withdrawn' and r.decided_at > p_since - interval '1 hour'
    ),
    'inboxes', (select coalesce(jsonb_object_agg(i.user_id, i.last_sequence), '{}') from core.inboxes as i),
    'sequences', (
        select coalesce(jsonb_object_agg(format('%I.%I', s.schemaname, s.sequencename), s.last_value), '{}')
        from pg_catalog.pg_sequences as s
        where s.sequenceowner = current_user and s.last_value is not null
    )
)
$$;

comment on function core.what_outlives_a_restore(timestamptz) is
'Returns the state that must survive a restore of the database to p_since. It covers alerts and watches, erasures, removed walks, archives and the choice about them, contacts who refused or were removed, revoked keys and links, changed addresses and passwords, removed devices, withdrawn incident reports, and the current sequence values. The result contains user ids, positions, addresses and password hashes, so protect it like the database and delete it after the restore. Pass it to core.carry_over.';

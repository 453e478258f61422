create or replace function core.carry_over(p_kept jsonb) returns text[]
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_digests text[];
    v_sequence record;
    v_user core.users;
    v_person_id uuid;
    v_alarms uuid[];
begin
    select coalesce(array_agg(distinct k.user_digest), '{}') into v_digests
    from jsonb_populate_recordset(null::core.erasures, p_kept -> 'erasures') as k
    where not exists (
        select from core.erasures as e where e.erasure_id = k.erasure_id and e.finished_at is not null
    );
    insert into core.erasures
    select k.*
    from jsonb_populate_recordset(null::core.erasures, p_kept -> 'erasures') as k
    order by k.began_at
    on conflict (erasure_id) do update set
        finished_at = excluded.finished_at,
        removed = excluded.removed,
        archives = excluded.archives,
        lsn = excluded.lsn,
        proof = excluded.proof,
        digest = excluded.digest
    where core.erasures.finished_at is null;

    -- The deletions and revocations below must also apply to these rows.
    v_alarms := core.restore_alarms(p_kept -> 'alarms');

    insert into core.removed_journeys (journey_id, user_id, walked, removed_at)
    select k.journey_id, k.user_id, k.walked, k.removed_at
    from jsonb_populate_recordset(null::core.removed_journeys, p_kept -> 'removed_journeys') as k
    on conflict (journey_id) do nothing;
    perform ops.erase_removed_journey(r.journey_id) from core.removed_journeys as r where r.erased_at is null;

    -- If the database restore has brought back a time partition that had been dropped, mark its archive as restored,
    -- because the rows are in the database again.
    insert into core.partition_archives
    overriding system value
    select
        k.archive_id,
        k.parent,
        k.lower_bound,
        k.upper_bound,
        k.file_name,
        k.file_digest,
        k.file_bytes,
        k.row_count,
        k.leaf_rows,
        k.archived_at,
        k.dropped_at,
        case
            when k.dropped_at is null then null
            when exists (select from core.periods(k.parent) as p where p.lower_bound = k.lower_bound) then clock_timestamp()
        end,
        null,
        k.keep_until,
        null,
        k.content_digest
    from jsonb_to_recordset(p_kept -> 'archives') as k (
        archive_id bigint, parent regclass, lower_bound timestamptz, upper_bound timestamptz, file_name text,
        file_digest text, file_bytes bigint, row_count bigint, leaf_rows jsonb, archived_at timestamptz,
        dropped_at timestamptz, keep_until timestamptz, content_digest numeric
    )
    on conflict do nothing;
    update core.partition_archives as a set superseded_by = k.superseded_by
    from jsonb_to_recordset(p_kept -> 'archives') as k (archive_id bigint, superseded_by bigint)
    where
        a.archive_id = k.archive_id and a.superseded_by is null and k.superseded_by is not null
        and exists (select from core.partition_archives as later where later.archive_id = k.superseded_by);

    -- Keep the operator's latest choice, and forget the archives that have expired since, whose files are gone.
    if p_kept ->> 'archive_days' is not null then
        perform core.choose_retention((p_kept ->> 'archive_days')::integer);
        delete from core.partition_archives as a
        where core.is_past_keeping(a.parent, a.lower_bound, a.upper_bound) and a.restored_as is null
            and not p_kept -> 'archives' @> jsonb_build_array(jsonb_build_object('archive_id', a.archive_id));
    end if;

    insert into core.contact_consents
    select k.*
    from jsonb_populate_recordset(null::core.contact_consents, p_kept -> 'consents') as k
    on conflict do nothing;
    -- Reapply the answers of contacts who declined or withdrew their consent after the restored time. Match the address
    -- as well as the contact id: in the restored data the contact may have a different address, whose owner did
    -- consent.
    update core.contacts as c set
        state = k.state,
        answered_at = k.answered_at,
        code_digest = null,
        code_expires_at = null,
        code_tries = 0
    from jsonb_to_recordset(p_kept -> 'refusals') as k (
        contact_id uuid, state text, answered_at timestamptz, address_digest bytea
    )
    where c.contact_id = k.contact_id and core.address_digest(c.user_id, c.channel, c.address) = k.address_digest;
    delete from core.contacts as c
    using jsonb_array_elements_text(p_kept -> 'removed_contacts') as k (contact_id)
    -- A change of address is logged as the removal of the old one, which must not remove the new one.
    where c.contact_id = k.contact_id::uuid and coalesce((
        select g.event = 'removed' from core.contact_consents as g
        where g.user_id = c.user_id and g.contact_id = c.contact_id and g.address_digest = core.address_digest(c.user_id, c.channel, c.address)
        order by g.recorded_at desc
        limit 1
    ), true);

    perform core.withdraw_incident_report(r.user_id, r.report_id)
    from core.incident_reports as r
    inner join jsonb_array_elements_text(p_kept -> 'withdrawn_incidents') as k (report_id) on r.report_id = k.report_id::uuid;

    update core.api_keys as a set revoked_at = k.value::timestamptz
    from jsonb_each_text(p_kept -> 'revoked_keys') as k
    where a.api_key_id = k.key::uuid and a.revoked_at is null;
    update core.journey_shares as s set revoked_at = k.value::timestamptz
    from jsonb_each_text(p_kept -> 'revoked_shares') as k
    where s.share_id = k.key::uuid and s.revoked_at is null;
    update core.trackers as t set digest = null, revoked_at = k.value::timestamptz
    from jsonb_each_text(p_kept -> 'revoked_trackers') as k
    where t.tracker_id = k.key::uuid and t.revoked_at is null;

    -- A restore must not let in an intruder whom the owner has shut out since. If an address has moved between two
    -- accounts, the restored holder keeps it.
    for v_user in select k.* from jsonb_populate_recordset(null::core.users, p_kept -> 'accounts') as k loop
        update core.users as u set password_hash = v_user.password_hash, password_changed_at = v_user.password_changed_at, changed_at = v_user.changed_at
        where u.user_id = v_user.user_id;
        update core.users as u set
            phone = v_user.phone, phone_verified_at = v_user.phone_verified_at, phone_used_at = v_user.phone_used_at,
            email = v_user.email, email_verified_at = v_user.email_verified_at, email_used_at = v_user.email_used_at
        where u.user_id = v_user.user_id and not exists (
            select from core.users as o where o.user_id <> u.user_id and (o.phone = v_user.phone or o.email = v_user.email)
        );
    end loop;
    delete from core.notification_endpoints as e
    where p_kept ? 'endpoints' and not exists (
        select from jsonb_array_elements_text(p_kept -> 'endpoints') as k (id) where k.id::uuid = e.endpoint_id
    );
    delete from core.access_notices as n
    where p_kept ? 'open_notices' and not exists (
        select from jsonb_array_elements_text(p_kept -> 'open_notices') as k (id) where k.id::uuid = n.notice_id
    );

    -- Advance the inbox sequence numbers so that none is reused, because apps request only the entries after the last
    -- number that they saw.
    insert into core.inboxes (user_id, last_sequence)
    select
        k.key::uuid,
        k.value::bigint
    from jsonb_each_text(p_kept -> 'inboxes') as k
    on conflict (user_id) do update set last_sequence = greatest(core.inboxes.last_sequence, excluded.last_sequence);
    for v_sequence in
        select
            s.schemaname,
            s.sequencename,
            k.value::bigint as last_value
        from jsonb_each_text(p_kept -> 'sequences') as k
        inner join pg_catalog.pg_sequences as s on format('%I.%I', s.schemaname, s.sequencename) = k.key
        where s.sequenceowner = current_user and k.value::bigint > coalesce(s.last_value, 0)
    loop
        perform setval(format('%I.%I', v_sequence.schemaname, v_sequence.sequencename)::regclass, v_sequence.last_value);
    end loop;

    -- Erasing an account that was deleted under duress would end its hidden alert. Close the account again instead, and
    -- ops.continue_deletions erases it after the alert.
    for v_person_id in
        select a.person_id from core.deleted_accounts as a
        where a.erased_at is null and core.alerts_need_person(a.person_id) and not core.shows_open_alert(a.person_id, null)
    loop
        perform ops.close_account(v_person_id);
        v_digests := array_remove(v_digests, core.user_digest(v_person_id));
    end loop;
    perform core.resume_alarms(v_alarms, v_digests);
    return v_digests;
end
$$;

comment on function core.carry_over(jsonb) is
'Applies the state saved by core.what_outlives_a_restore to a database that was restored to an earlier time. Returns the digests of the users who were erased after that time. Any of them whom the restore brought back must be erased again. It is idempotent.';

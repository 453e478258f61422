-- migration: data slow
-- also applied as sha256:978ff5c2e05bcd66c07ae8a2f92a7570272155eefac7541c70b5f3cbf2b67694
-- Record the decisions that were made before core.decisions existed, so that a restore to such a time honours them.

do $$
declare
    v_table record;
begin
    for v_table in
        select * from (
            values
            ('users', '{user_id}'::text[], 'add', 'greatest(created_at, changed_at)'),
            ('access_notices', '{notice_id}', 'add', 'greatest(happened_at, sent_at, undone_at)'),
            ('alert_settings', '{user_id}', 'add', 'changed_at'),
            ('api_keys', '{api_key_id}', 'add', 'greatest(created_at, revoked_at)'),
            ('contacts', '{contact_id}', 'add', 'greatest(added_at, invited_at, answered_at)'),
            ('contact_consents', '{consent_id}', 'add', 'recorded_at'),
            ('contact_links', '{digest}', 'add', 'made_at'),
            ('contact_messengers', '{contact_id,contact_address,channel}', 'add', 'added_at'),
            ('erasures', '{erasure_id}', 'add', 'greatest(began_at, finished_at)'),
            ('incident_reports', '{report_id}', 'change', 'case when state = ''withdrawn'' then decided_at end'),
            ('journey_shares', '{share_id}', 'change', 'revoked_at'),
            ('notification_endpoints', '{endpoint_id}', 'add', 'added_at'),
            ('removed_journeys', '{journey_id}', 'add', 'removed_at'),
            ('saved_places', '{user_id,place_id}', 'add', 'saved_at'),
            ('trackers', '{tracker_id}', 'add', 'greatest(added_at, revoked_at)')
        ) as v (name, key_columns, action, decided_at)
    loop
        execute format($q$
            insert into core.decisions as d (table_name, row_key, user_id, action, fields, decided_at)
            select
                $1, (select jsonb_object_agg(k, r.fields -> k) from unnest($2) as k), (r.fields ->> 'user_id')::uuid, $3,
                (select jsonb_object_agg(f.key, jsonb_build_array(extract(epoch from r.at), f.value)) from jsonb_each(r.fields) as f), r.at
            from (select %1$s - 'erased_at' as fields, %2$s as at from core.%3$I as t where %2$s > now() - interval '90 days' offset 0) as r
            where (r.fields ->> 'user_id')::uuid is distinct from core.self_test_user()
            on conflict (table_name, row_key) do update set action = excluded.action, fields = excluded.fields || d.fields
            where d.action = 'change'
        $q$, core.row_as_json(('core.' || v_table.name)::regclass), v_table.decided_at, v_table.name)
        using v_table.name, v_table.key_columns, v_table.action;
    end loop;
end
$$;

insert into core.decisions (table_name, row_key, user_id, action, decided_at)
select
    'contacts' as table_name,
    jsonb_build_object('contact_id', g.contact_id) as row_key,
    g.user_id,
    'remove' as action,
    max(g.recorded_at) as decided_at
from core.contact_consents as g
left join core.contacts as c on g.contact_id = c.contact_id
where g.event = 'removed' and g.recorded_at > now() - interval '90 days' and c.contact_id is null
group by g.contact_id, g.user_id
on conflict do nothing;

-- Removed devices and void undo links left no row, so list those that are still there.
insert into core.decisions (table_name, row_key, action, fields)
select
    k.name,
    '{}' as row_key,
    'keep_only' as action,
    jsonb_build_object('keys', jsonb_build_array(0, coalesce(k.keys, '[]'))) as fields
from (
    values
    ('notification_endpoints', (select jsonb_agg(jsonb_build_object('endpoint_id', e.endpoint_id)) from core.notification_endpoints as e)),
    ('access_notices', (select jsonb_agg(jsonb_build_object('notice_id', n.notice_id)) from core.access_notices as n))
) as k (name, keys)
on conflict do nothing;

-- Nor did the links that were sent to a contact's former address.
insert into core.decisions (table_name, row_key, user_id, action, fields)
select
    'contact_links' as table_name,
    jsonb_build_object('contact_id', l.contact_id) as row_key,
    l.user_id,
    'keep_only' as action,
    jsonb_build_object('keys', jsonb_build_array(0, jsonb_agg(jsonb_build_object('digest', l.digest)))) as fields
from core.contact_links as l
inner join core.contact_consents as g on l.contact_id = g.contact_id
where g.event = 'removed' and g.recorded_at > now() - interval '90 days'
group by l.contact_id, l.user_id
on conflict do nothing;

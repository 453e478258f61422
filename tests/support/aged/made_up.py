"""The statements for the rows that one person's calls do not write, or write too few of."""

WALK_DEGREES = 0.0138
"""A walk goes this far east, which is about a kilometre."""


def newer(days: int) -> str:
    """Return the condition that the history's row `s` is younger than this."""
    return f"s.at > now() - interval '{days} days'"


def positions(period: str, day: str, a_walk: int) -> str:
    """Return the statement that stores a day's positions, in the order in which they arrive."""
    return f"""
        insert into {period} (
            journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m, battery_pct
        )
        select id, at, st_geohash(st_point(lon, lat), 5), u, st_point(lon, lat, 4326), 1.3, 8, 80
        from (
            select id, u, at + share * interval '15 minutes', lon + share * {WALK_DEGREES}, lat
            from aged.all_walks,
                (select generate_series(0, {a_walk - 1}) / {a_walk}::float8) as steps (share)
            where is_watched
                and at between date '{day}' - interval '15 minutes' and date '{day}' + 1
            order by 3
        ) as p (id, u, at, lon, lat)
        where at >= '{day}' and at < timestamptz '{day}' + interval '24 hours'"""


# The month's walks stand for those of the earlier months too. The shares are the planner's.
BESIDE_COPIES = (
    # The triggers of this table keep the anonymous figures. Yesterday is not counted yet.
    """set session_replication_role = origin;
    insert into core.counted_people (user_id, period, cell, week_part)
    select distinct s.u, g.period, g.cell, g.week_part
    from aged.all_walks as s, generate_series(s.at - interval '62 days', s.at, '31 days') as day,
        lateral (values
            (date_trunc('hour', day), '', 0),
            (date_trunc('month', day), st_geohash(st_point(lon, lat), 6), abs(n) % 7)
        ) as g (period, cell, week_part)
    where is_watched and day < current_date - 1 and g.period > now() - interval '91 days'
    order by 2""",
    f"""insert into core.idempotency_keys (
        caller_id, idempotency_key, endpoint, digest, body, created_at, subject_id
    )
    select u, md5(id::text || k), 'start_journey', sha256(uuid_send(id)),
        json_build_object('journey_id', id, 'other_fields', repeat('x', 250))::text, at, id
    from aged.all_walks as s, generate_series(1, 4) as k where {newer(1)}""",
    # A notice that has expired leaves its record behind.
    f"""insert into core.decisions (table_name, row_key, user_id, action, fields, decided_at)
    select 'access_notices', jsonb_build_object('notice_id', id), u, 'remove', '{{}}', at
    from aged.all_sign_ins as s where not {newer(7)}""",
    """insert into core.notification_endpoints (
        endpoint_id, user_id, channel, url, p256dh, auth, added_at
    )
    select id, u, 'web_push', 'https://push.example/' || repeat(id::text, 4),
        'B' || repeat('A', 86), repeat('A', 22), at
    from aged.all_people where n % 2 = 0""",
    f"""insert into core.reports (
        report_id, user_id, kind, parameters, state, done, total, media_type, content,
        asked_at, ended_at, nudged_at, expires_at
    )
    select id, u, 'gpx', jsonb_build_object('journey_id', id), 'ready', 1, 1,
        'application/gpx+xml', repeat(id::text, 500)::bytea, at, at, at, at + interval '7 days'
    from aged.all_walks as s where n % 100 = 0 and {newer(7)}""",
    f"""insert into core.route_analyses (
        analysis_id, user_id, city_id, language, walked_at, week_part, stretches, asked_at
    )
    select id, u, (select min(city_id) from core.cities), 'en', at, 0, '[]', at
    from aged.all_walks as s where abs(n) % 10 < 3 and {newer(1)}""",
    """insert into core.ai_calls (
        call_id, feature, provider, model, tier, state, cost, input_tokens, output_tokens,
        asked_at, ends_by, ended_at
    )
    select md5(id::text || (day - at))::uuid, 'analyses', 'made-up', 'made-up', 'standard',
        'settled', 0.001, 1800, 850, day, day + interval '10 minutes', day
    from aged.all_walks, generate_series(at - interval '330 days', at, '30 days') as day
    where n >= 0 and n % 200 = 0 order by day""",
    f"""insert into core.removed_journeys (journey_id, user_id, walked, removed_at, erased_at)
    select md5(id::text)::uuid, u, 'empty', at, at
    from aged.all_walks as s where n % 100 = 1 and {newer(31)}""",
    """insert into core.incident_reports (
        report_id, user_id, kind, geom, occurred_at, state, reported_at, decided_at, expires_at
    )
    select id, u, 'lights_out', st_point(lon, lat, 4326), at, 'accepted', at, at,
        at + interval '2 years'
    from aged.all_people where n % 20 = 0""",
    # For every ten users, one has left during the year.
    """insert into core.erasures (
        erasure_id, user_digest, began_at, finished_at, removed, lsn, proof, digest
    )
    select id, core.user_digest(id), at, at,
        (select jsonb_object_agg(relation::text, 0) from core.user_data), '0/0', '{}',
        core.user_digest(id)
    from aged.all_people where n % 10 = 0""",
)
AFTER_COPIES = (
    """insert into core.alert_chains (alert_id, number, digest)
    select distinct on (alert_id) alert_id, number, digest from core.alert_events
    order by alert_id, number desc
    on conflict do nothing""",
    """insert into core.inboxes (user_id, last_sequence)
    select user_id, max(sequence) from core.inbox_entries group by user_id
    on conflict do nothing""",
    """insert into core.group_draws (is_of_hours, period)
    select true, current_date - n from generate_series(2, 365) as n
    union select false, date_trunc('month', current_date - n) from generate_series(2, 365) as n
    on conflict do nothing;
    select core.publish_counts(now())""",
    """insert into core.counted_leaves (leaf, rows_written)
    select leaf, rows_written from core.uncounted_leaves() where day < current_date - 1
    on conflict (leaf) do update set rows_written = excluded.rows_written""",
)

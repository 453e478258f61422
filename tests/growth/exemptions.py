"""Lists the calls and jobs that may grow or are not measured, each with its reason."""

EVERYTHING = "*"
_CURRENT = "live_positions live_changes"

MAY_GROW: dict[str, tuple[str, str]] = {
    "api.operator_spending": (
        "outbound_messages alert_charges ai_calls",
        "It sums the messages of the open day, and a month's calls to models.",
    ),
    "api.incidents_to_moderate": (
        "journeys",
        "To learn whether a reporter is new, it may step over her walks of one week.",
    ),
    "auth.delete_account": (EVERYTHING, "It marks or deletes each of the person's own walks."),
    "tasks.prepare_segment_texts": ("route_analyses", "It ranks the streets of a day's analyses."),
    "saferoute refresh-analytics": (EVERYTHING, "It counts a day's walks, and groups a month's."),
    "saferoute partitions maintain": (
        EVERYTHING,
        "It indexes and expires a day's rows. Its rules and erasures are also measured alone.",
    ),
    **dict.fromkeys(
        ("saferoute users export", "saferoute users erase", "saferoute users finish-deletions"),
        ("todays_points", "Today's positions have no index on the walker, to keep uploads cheap."),
    ),
    **dict.fromkeys(
        ("expire live_positions", "expire live_changes", "tasks.tidy"),
        (_CURRENT, "These tables hold at most a day, and an index would slow every upload."),
    ),
}
"""For each work, the tables that are left out of its comparison, and why."""

OPENS_ALL_REGIONS = {
    "tasks.sweep_journeys": "It serves everybody's walks with one kept plan for today's leaves.",
}
"""The calls that may lock the leaves of other regions, and why."""

LOCKS_MORE = {
    **dict.fromkeys(
        ("auth.empty_account", "tasks.continue_deletions"),
        "It visits every table of personal data, and her leaf of each day on which she walked.",
    ),
    **dict.fromkeys(
        (
            "api.operator_concerns",
            "api.operator_partitions",
            "tasks.find_concern_news",
            "tasks.verdict",
        ),
        "It counts the rows in the default leaf of each period.",
    ),
    "core.rebuild_city_risk": "It reads the city's leaf of every month.",
    "tasks.tidy": "It visits every table that has a retention.",
}
"""The work that may lock three times as many relations as a call, and why."""

WRITES_NOTHING = {
    *("api.operator_concerns", "auth.check_kept_address", "auth.preview_undo"),
    *("tasks.vacuum_holders", "tasks.verdict", "tasks.wait_for_task"),
}
"""Volatile functions that only read."""

NOT_MEASURED = {
    "It wraps a call, or reads only its arguments and the operator's settings.": """
        core.call core.call_undone core.can_be_cast core.current_caller_id core.current_user_id
        core.fail core.has_zone core.key_owner_claims core.session_rule core.usable_arguments
        core.with_settings core.zoned_arguments core.live_api_keys core.note_api_key_used
        core.lower_uuids core.null_means_default core.alert_code_digest
        core.current_session_id core.present_state_query core.request_digest core.with_repeat_notice
    """,
}

SCHEDULED = {
    "sweep": [
        "tasks.nudge",
        "tasks.resend_unconfirmed",
        "tasks.sweep_journeys",
        "tasks.sound_alarm",
    ],
    "fetch_replies": ["tasks.claim_reply_look", "tasks.note_reply", "tasks.note_reply_look"],
    "offer_channels": ["tasks.offer_channel", "tasks.offer_senders"],
    "offer_models": ["tasks.offer_ai_model"],
    "offer_messengers": ["tasks.offer_messenger"],
    "prepare_texts": ["tasks.prepare_segment_texts", "tasks.note_text_batch"],
    "fetch_texts": ["tasks.text_batches", "tasks.note_segment_texts"],
    "self_test": ["tasks.begin_self_test", "tasks.finish_self_test"],
    "mail_concerns": ["tasks.find_concern_news", "saferoute check"],
    "refresh_risk": ["saferoute refresh-risk"],
    "show_new_crimes": ["tasks.has_new_crimes", "saferoute refresh-risk"],
    "refresh_feeds": ["saferoute feeds refresh"],
    "refresh_analytics": ["saferoute refresh-analytics"],
    "maintain": ["saferoute partitions maintain"],
    # These two use only Redis.
    "spread_masters": [],
    "rewrite_redis_files": [],
    # This reads no table.
    "archive_wal": [],
    # A backup copies the database's files, and so grows with them.
    "backup": [],
    "backup_if_due": [],
}
"""The work of each scheduled task that is not simply the function `tasks.NAME`."""

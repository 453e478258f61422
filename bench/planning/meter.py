"""The server settings and the query that measure planning time."""

OPTIONS = {
    "shared_preload_libraries": "pg_stat_statements",
    "pg_stat_statements.track": "all",
    "pg_stat_statements.track_planning": "on",
    "max_locks_per_transaction": "1024",
}
PLANNING_MS = """
select sum(total_plan_time) from pg_stat_statements
where dbid = (select oid from pg_database where datname = current_database())
    and query !~ 'pg_stat_statements'
"""

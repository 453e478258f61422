create or replace function core.is_clock_in_doubt(p_newest_at timestamptz, p_now timestamptz, p_queued tstzrange)
returns boolean
language sql stable parallel safe security invoker
as $$
select p_newest_at >= upper(core.accepted_times(p_now))
    or p_newest_at < p_now - core.clock_tolerance() and (p_newest_at <@ p_queued) is not true
$$;

comment on function core.is_clock_in_doubt(timestamptz, timestamptz, tstzrange) is
'Returns whether the newest time of an upload is too far ahead to be stored, or is late without being one of the '
'times that a queue of this phone would hold (p_queued). The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.is_clock_in_doubt(timestamptz, timestamptz, tstzrange)
to saferoute_api, saferoute_ingest;

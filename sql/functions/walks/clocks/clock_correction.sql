create or replace function core.clock_correction(p_known interval, p_at timestamptz, p_now timestamptz)
returns interval
language sql stable parallel safe security invoker
as $$
select case
    when not core.is_punctual(p_at, p_now) and p_at + p_known <= p_now + core.clock_tolerance() then p_known
    else '0'
end
$$;

comment on function core.clock_correction(interval, timestamptz, timestamptz) is
'Returns the known correction of a phone''s clock, or zero if there is none or the time p_at disproves it. A time '
'does so if it is right as it stands, or would be moved into the future. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.clock_correction(interval, timestamptz, timestamptz)
to saferoute_api, saferoute_ingest, saferoute_tasks;

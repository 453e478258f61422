create or replace function core.clock_correction(p_clock core.phone_clocks, p_at timestamptz, p_now timestamptz)
returns interval
language plpgsql stable parallel safe security invoker
as $$
declare
    v_corrected constant timestamptz := p_at + p_clock.correction;
    v_latest constant timestamptz := p_now + core.clock_tolerance();
    -- A fast clock that has been set right gives times that are possible as they stand, but too old once corrected.
    v_was_set_back constant boolean := p_clock.correction < '0' and p_at <= v_latest
        and v_corrected < p_clock.newest_at - core.clock_tolerance();
begin
    if v_corrected is null or core.is_punctual(p_at, p_now) or v_corrected > v_latest or v_was_set_back then
        return '0';
    end if;
    return p_clock.correction;
end
$$;

comment on function core.clock_correction(core.phone_clocks, timestamptz, timestamptz) is
'Returns what must be added to the time p_at of a device to get ours. That is the known correction of its clock, or '
'zero if p_at disproves it: it is right as it stands, or would move into the future or behind the newest position.';
grant execute on function core.clock_correction(core.phone_clocks, timestamptz, timestamptz)
to saferoute_api, saferoute_ingest, saferoute_tasks;

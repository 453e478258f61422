create or replace function core.check_watch_settings(
    p_old core.watches, p_watch core.watches, p_now timestamptz
) returns void
language plpgsql stable parallel safe security invoker
as $$
declare
    v_problem text;
begin
    v_problem := case
        when not coalesce(core.is_span_within(p_watch.check_in_every, '10 seconds', '12 hours'), true)
            then 'check_in_every must be 10 seconds to 12 hours.'
        when not coalesce(core.is_span_within(p_watch.silence_after, '10 seconds', '12 hours'), true)
            then 'silence_after must be 10 seconds to 12 hours.'
        when not coalesce(core.is_span_within(p_watch.still_after, '10 seconds', '12 hours'), true)
            then 'still_after must be 10 seconds to 12 hours.'
        when not coalesce(core.is_span_within(p_watch.grace, '5 seconds', '1 hour'), false)
            then 'grace must be 5 seconds to 1 hour.'
        when not coalesce(p_watch.battery_floor between 0 and 100, true) then 'battery_floor must be 0 to 100.'
        when not coalesce(p_watch.deviation_m between 20 and 2000, true) then 'deviation_m must be 20 to 2000.'
        when (p_old.last_seq = 0 or p_watch.starts_at <> p_old.starts_at)
            and not p_watch.starts_at between p_now - interval '10 minutes' and p_now + interval '24 hours'
            then 'starts_at must be within 24 hours of now.'
    end;
    if v_problem is not null then
        perform core.fail('SR018', v_problem);
    end if;
    if p_watch.expected_at is distinct from p_old.expected_at or p_watch.starts_at > p_old.starts_at then
        perform core.check_expected_at(p_watch.expected_at, p_watch.starts_at, p_now);
    end if;
end
$$;

comment on function core.check_watch_settings(core.watches, core.watches, timestamptz) is 'Raises SR018 if a setting of a new or changed watch is out of range.';
grant execute on function core.check_watch_settings(core.watches, core.watches, timestamptz) to saferoute_api;

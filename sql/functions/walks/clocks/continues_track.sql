create or replace function core.continues_track(
    p_journey core.journeys, p_from timestamptz, p_until timestamptz, p_now timestamptz
) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return p_until <= p_now and (
        select max(p.recorded_at) <@ tstzrange(p_from - interval '1 minute', p_from)
        from unnest(core.recent_points(p_journey, p_until + interval '1 minute', false)) as p
    );
end
$$;

comment on function core.continues_track(core.journeys, timestamptz, timestamptz, timestamptz) is
'Returns whether positions of this period would follow the stored ones within a minute, where there are none yet. A '
'delay can hide that a phone''s clock is fast, and only this tells such a batch from one whose clock has been set '
'right.';
grant execute on function core.continues_track(core.journeys, timestamptz, timestamptz, timestamptz) to saferoute_api;

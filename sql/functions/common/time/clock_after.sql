create or replace function core.clock_after(
    p_clock core.clock, p_now timestamptz, out step interval, out leapt_to timestamptz, out leapt_by interval
)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with reading as (
    select
        r.longest_pause,
        case when r.pause not between '-5 seconds' and r.longest_pause then r.pause end as step,
        -- Shorter leaps count towards the twelve hours, so that a server which runs only now and then gets there too.
        coalesce(r.pause >= '2 days', false) as is_long_leap
    from (values (p_now - (p_clock).read_at, interval '10 minutes')) as r (pause, longest_pause)
),

earlier as (
    select
        (p_clock).leapt_by,
        case when not r.is_long_leap then (p_clock).leapt_to end as leapt_to
    from reading as r
    where r.is_long_leap or p_now < (p_clock).leapt_to + interval '12 hours'
),

leap as (
    select
        least(e.leapt_to, p_now) as leapt_to,
        coalesce(e.leapt_by, '0') + coalesce(r.step, '0') as leapt_by
    from reading as r left join earlier as e on true
)

select
    r.step,
    l.leapt_to,
    l.leapt_by
from reading as r left join leap as l on r.longest_pause < l.leapt_by
$$;

comment on function core.clock_after(core.clock, timestamptz) is
'Judges a reading of p_now. Returns its step since the last reading, and the leap that is not believed yet, or nulls. '
'A pause of over ten minutes is a leap, because the database cannot tell an outage from a wrong clock. A leap is '
'believed after twelve hours, and forgotten if the clock is set back by as much.';
grant execute on function core.clock_after(core.clock, timestamptz) to saferoute_tasks;

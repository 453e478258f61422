-- The counters that can run out. See docs/how-to/watch-the-alarm.md.
create or replace view ops.counters as
with paced as (
    select
        c.*,
        c.used / c.capacity as used_share,
        (
            -- Take the steepest rise since any reading, so that a quiet week does not hide a busy day.
            select max((c.used - r.used) / greatest(extract(epoch from now() - r.read_at) / 86400, 1))
            from core.counter_readings as r
            where r.counter = c.counter and r.used < c.used and c.used > c.usual
        ) as per_day
    from ops.read_counters() as c
)

select
    p.kind,
    p.counter,
    p.used,
    p.capacity,
    round(100 * p.used_share, 1) as used_percent,
    f.days_left,
    case
        when p.used is null then 'unknown'
        when 100 * p.used_share >= core.threshold('counter_red_percent') then 'red'
        when f.days_left < core.threshold('counter_red_days') then 'red'
        when 100 * p.used_share >= core.threshold('counter_yellow_percent') then 'yellow'
        when f.days_left <= core.threshold('counter_yellow_days') then 'yellow'
        else 'green'
    end as state
from paced as p
cross join lateral (select floor(greatest(p.capacity - p.used, 0) / p.per_day) as days_left) as f;

comment on view ops.counters is 'Transaction ids, multixact ids and sequences, and when each will run out.';
comment on column ops.counters.kind is 'The subject in `saferoute check`: transaction ids or sequences.';
comment on column ops.counters.counter is 'Transaction ids, multixact ids, or the name of a sequence.';
comment on column ops.counters.used is 'The values that a sequence has given out, or the age of the oldest unfrozen id.';
comment on column ops.counters.capacity is 'The number of used values at which writes fail.';
comment on column ops.counters.used_percent is 'The used share of the capacity.';
comment on column ops.counters.days_left is 'The days until then, at the pace of the last week. It is null without growth or an earlier reading, and while vacuum keeps up.';
comment on column ops.counters.state is 'Green, yellow or red. It is unknown if saferoute_owner may not read the sequence.';
grant select on ops.counters to operator;

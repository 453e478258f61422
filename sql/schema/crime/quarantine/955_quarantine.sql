create or replace view core.quarantined as
select
    'point' as kind,
    q.quarantine_id as number,
    q.reason,
    q.received_at as arrived_at,
    q.journey_id::text as origin,
    q.fixed is not null as is_fixed
from core.point_quarantine as q
union all
select
    'crime',
    r.reject_id,
    r.reason,
    l.loaded_at,
    l.file_name || ', line ' || r.line_number,
    r.fixed is not null
from core.crime_rejects as r
inner join core.crime_loads as l on r.load_id = l.load_id
where r.settled_at is null;
comment on view core.quarantined is 'All quarantined rows: the points of walks and the crimes that were rejected and await a decision.';
comment on column core.quarantined.origin is 'The journey of a point, or the file and line of a crime.';

create or replace view ops.quarantine as
select
    q.kind,
    q.reason,
    count(*) as waiting,
    count(*) filter (where q.is_fixed) as fixed,
    min(q.arrived_at) as oldest,
    max(q.arrived_at) as newest
from core.quarantined as q
group by q.kind, q.reason;
comment on view ops.quarantine is 'The number of quarantined rows, by reason. Only the database owner can read the rows themselves.';
comment on column ops.quarantine.fixed is 'How many of the rows have been corrected and are waiting to be replayed.';
comment on column ops.quarantine.oldest is 'When the oldest of the rows arrived.';
grant select on ops.quarantine to operator;

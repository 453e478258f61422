-- Row-level security for incident reports. A user sees their own. Workers, which delete expired reports, can read only
-- the id and the expiry time.
alter table core.incident_reports enable row level security;
drop policy if exists own_rows on core.incident_reports;
create policy own_rows on core.incident_reports to saferoute_api
using (user_id = (select core.current_user_id()));

create or replace view ops.incident_reports as
with clustered as (
    select
        r.*,
        c.city_id,
        c.name as city,
        c.time_zone,
        st_clusterdbscan(st_transform(r.geom, c.utm_srid), 100, 1) over (partition by r.state, c.city_id) as cluster
    from core.incident_reports as r
    left join lateral (
        select
            p.city_id,
            p.name,
            p.time_zone,
            p.utm_srid
        from core.cities as p
        where p.walkable_bounds && st_expand(r.geom, 0.005)
        order by st_area(p.walkable_bounds), p.city_id
        limit 1
    ) as c on true
    where r.state <> 'withdrawn'
),

grouped as (
    select
        c.*,
        first_value(c.report_id) over (
            partition by c.state, c.city_id, c.cluster order by c.reported_at, c.report_id
        ) as group_id,
        min(c.reported_at) over (partition by c.state, c.city_id, c.cluster) as group_since
    from clustered as c
)

select
    g.report_id,
    g.state,
    g.kind,
    g.city,
    g.occurred_at at time zone coalesce(g.time_zone, 'UTC') as local_time,
    g.note,
    st_x(g.geom) as lon,
    st_y(g.geom) as lat,
    array_remove(array[
        case
            when
                not exists (
                    select from core.users as u
                    where u.user_id = g.user_id and u.created_at < g.reported_at - interval '7 days'
                )
                and not exists (
                    select from core.journeys as j
                    where j.user_id = g.user_id and j.created_at < g.reported_at - interval '7 days'
                )
                then 'the person has been here for less than a week'
        end,
        case
            when
                (
                    select count(*) from core.incident_reports as o
                    where
                        o.user_id = g.user_id
                        and o.reported_at between g.reported_at - interval '1 day' and g.reported_at + interval '1 day'
                ) > 3
                then 'the person has reported more than 3 incidents within a day'
        end,
        case
            when
                (
                    select count(*) from core.incident_reports as o
                    where
                        o.geom && st_expand(g.geom, 0.002)
                        and o.reported_at between g.reported_at - interval '1 day' and g.reported_at + interval '1 day'
                ) >= 5
                then '5 or more incidents were reported near it within a day'
        end,
        case
            when
                exists (
                    select from core.incident_reports as o
                    where o.note_digest = g.note_digest and o.report_id <> g.report_id
                )
                then 'another report has the same note'
        end
    ], null) as doubts,
    g.reason,
    g.reported_at,
    g.decided_at,
    g.decisions,
    g.group_id,
    g.group_since
from grouped as g;
comment on view ops.incident_reports is 'Incidents that users have reported, for moderators. The reporters are not shown.';
comment on column ops.incident_reports.state is 'waiting, accepted or refused.';
comment on column ops.incident_reports.local_time is 'When the incident happened, in the city''s time zone.';
comment on column ops.incident_reports.doubts is 'Signs that the report may be abusive or false; empty if there are none. Even a report without such signs must be accepted by a moderator.';
comment on column ops.incident_reports.decisions is 'Every moderator''s decision so far, as objects with the keys state, reason, by and at.';
comment on column ops.incident_reports.group_id is 'The id of the oldest report in this report''s cluster. A cluster is a chain of reports in the same state, each within 100 m of the next.';
comment on column ops.incident_reports.group_since is 'When the cluster''s oldest report was made.';
grant select on ops.incident_reports to operator;
